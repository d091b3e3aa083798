package io.flotilla.raftlog.partition.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.catchup.ReplicaFetcher;
import io.flotilla.raftlog.catchup.ReplicaSource;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.index.IndexStore;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.partition.ArchiveAccess;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.repair.ReplicaRepairs;
import io.flotilla.raftlog.partition.state.CheckpointFile;
import io.flotilla.raftlog.partition.state.IncarnationMarker;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.DivergedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.MemberOrigin;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerChanges;
import io.flotilla.raftlog.raft.RaftHost;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads, creates, closes, opens and deletes this broker's replicas, one change at a time, except for creations and deletions. A replica's directory, index
 * entries and Raft member are created and removed in an order that lets the next start determine how far a change got
 * before a crash.
 *
 * <p>Threading: thread-safe.
 */
final class ReplicaLifecycle implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ReplicaLifecycle.class);

    private final ReplicaDirectories directories;
    private final ReplicaRegistry replicas;
    private final ReplicaExports exports;
    private final IndexStore index;
    private final ReplicaFetcher fetcher;
    private final StorageSettings settings;
    private final SteadyClock clock;
    private final IntSupplier featureLevel;
    private final ArchiveAccess archive = new ArchiveAccess();
    private final UncleanRecovery uncleanRecovery;
    private final ReplicaRepairs<PartitionId> repairs;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private @Nullable RaftHost raft;

    /** Replicas that are being deleted. They are still visible, but must not be opened or closed. */
    @GuardedBy("lock")
    private final Set<PartitionId> deleting = new HashSet<>();

    /** Replicas whose files and members are being created. Other changes to them wait. */
    @GuardedBy("lock")
    private final Set<PartitionId> creating = new HashSet<>();

    /** The count of changes at which all replicas were last found healthy. */
    @GuardedBy("lock")
    private long healthyAt = -1;

    /** @param replicas modified only by this class */
    ReplicaLifecycle(
            ReplicaDirectories directories,
            ReplicaRegistry replicas,
            ReplicaExports exports,
            IndexStore index,
            ReplicaFetcher fetcher,
            StorageSettings settings,
            SteadyClock clock,
            IntSupplier featureLevel) {
        this.directories = directories;
        this.replicas = replicas;
        this.exports = exports;
        this.index = index;
        this.fetcher = fetcher;
        this.settings = settings;
        this.clock = clock;
        this.featureLevel = featureLevel;
        this.uncleanRecovery = new UncleanRecovery(directories, new IncarnationAccess());
        this.repairs = new ReplicaRepairs<>(fetcher::hasSource, lock, System::nanoTime);
    }

    /** Gives {@link UncleanRecovery} access to the replicas. */
    private final class IncarnationAccess implements UncleanRecovery.Owner {
        @Override
        public PartitionReplica replace(PartitionReplica former, int incarnation) {
            leave(former.id());
            return add(former.id(), incarnation, former.settings());
        }

        @Override
        public void forget(PartitionId id) {
            replicas.remove(id);
            leave(id);
        }

        private void leave(PartitionId id) {
            repairs.forget(id);
            exports.forget(id);
        }
    }

    private RepairableReplica underRepair(PartitionReplica replica) {
        return new RepairableReplica(replica, this, directories, fetcher);
    }

    /** Registers the replicas on disk. One whose files cannot be trusted is registered as failed. */
    void findReplicas() throws IOException {
        for (PartitionId id : directories.replicas()) {
            int incarnation = 0;
            try {
                incarnation = directories.incarnation(id).incarnation();
                add(id, incarnation, CheckpointFile.read(directories.of(id), id).settings())
                        .setOrigin(directories.origin(id));
            } catch (IOException untrusted) {
                add(id, incarnation, PartitionSettings.DEFAULT).failed(untrusted);
            }
        }
        Set<GroupId> kept = replicas.indexKeys();
        for (GroupId found : index.logs()) {
            if (!kept.contains(found)) {
                index.of(found).clear();
            }
        }
    }

    private PartitionReplica add(PartitionId id, int incarnation, PartitionSettings partitionSettings) {
        PartitionReplica replica =
                new PartitionReplica(id, incarnation, partitionSettings, settings, clock, featureLevel, archive);
        replicas.put(replica);
        return replica;
    }

    /** As {@link PartitionHost#attach(RaftHost, PeerChanges)}. */
    void attach(RaftHost host, PeerChanges changes) throws IOException {
        synchronized (lock) {
            raft = host;
            repairs.attach(host, changes);
            for (PartitionReplica replica : List.copyOf(replicas.all())) {
                PartitionId id = replica.id();
                Optional<IOException> refusal = host.refusal(replica.groupId());
                if (directories.hasDiverged(id)) {
                    host.suspend(replica.groupId());
                    refusal = Optional.of(new DivergedMember("its group", "a conflict was found before the restart"));
                }
                Optional<ReplicatedGroup> group = host.group(replica.groupId());
                if (group.isPresent()) {
                    uncleanRecovery.finish(replica);
                    join(replica, group.get());
                } else if (refusal.isEmpty() && uncleanRecovery.isUnfinished(id)) {
                    replica.failed(UncleanRecovery.interrupted(replica));
                } else if (refusal.isPresent() || hadGroup(id)) {
                    IOException reason =
                            refusal.orElseGet(() -> new DamagedMember("the files of the Raft group of partition " + id
                                    + " are gone, so this replica cannot know how it voted"));
                    replica.failed(reason);
                    repairs.refused(id, reason);
                    repairs.check(underRepair(replica));
                } else if (!replica.hasFailed()) {
                    forget(id); // a crash interrupted its creation; the caller will create it again
                }
            }
        }
    }

    /** Returns whether the replica has ever joined its group. If the marker is lost, the checkpoint shows it. */
    private boolean hadGroup(PartitionId id) {
        try {
            return directories.hasJoined(id)
                    || !CheckpointFile.read(directories.of(id), id).position().isNone();
        } catch (IOException unreadable) {
            return true;
        }
    }

    private void join(PartitionReplica replica, ReplicatedGroup group) throws IOException {
        directories.markJoined(replica.id());
        replica.attach(group);
    }

    ArchiveAccess archive() {
        return archive;
    }

    UncleanRecovery incarnations() {
        return uncleanRecovery;
    }

    /** Returns the attached Raft host. */
    RaftHost host() {
        synchronized (lock) {
            return attachedHost();
        }
    }

    @GuardedBy("lock")
    private RaftHost attachedHost() {
        RaftHost host = raft;
        if (host == null) {
            throw new IllegalStateException("attach a Raft host first");
        }
        return host;
    }

    /** As {@link PartitionHost#unhealthy}. */
    List<Partition> unhealthy() {
        synchronized (lock) {
            long changes = replicas.changes();
            if (changes == healthyAt) {
                return List.of();
            }
            List<Partition> found = replicas.listed()
                    .filter(replica -> replica.hasFailed() || repairs.isRejoining(replica.id()))
                    .<Partition>map(replica -> replica)
                    .toList();
            healthyAt = found.isEmpty() ? changes : -1;
            return found;
        }
    }

    /** As {@link PartitionHost#diverged}. */
    Set<PartitionId> diverged() {
        return repairs.diverged();
    }

    /** As {@link PartitionHost#repair}. */
    void repair(PartitionId id) {
        PartitionReplica replica = findUnlessDeleting(id);
        if (replica != null) {
            repairs.check(underRepair(replica));
        }
    }

    /** As {@link PartitionHost#create}. */
    Partition create(PartitionId id, PartitionSettings partitionSettings, List<Peer> peers, MemberOrigin origin)
            throws IOException {
        RaftHost host;
        PartitionReplica known;
        synchronized (lock) {
            host = attachedHost();
            awaitCreation(id);
            known = replicas.get(id);
            if (known != null && (known.hasFailed() || known.isAttached())) {
                return known;
            }
            creating.add(id);
        }
        try { // outside the lock, so that the syncs of concurrent creations are combined
            PartitionReplica replica = known != null ? known : createFiles(id, partitionSettings);
            replica.setOrigin(origin);
            if (origin == MemberOrigin.RECREATED) {
                reportRecreated(id, peers);
            }
            createMember(replica, peers, host);
            return replica;
        } finally {
            synchronized (lock) {
                creating.remove(id);
                lock.notifyAll();
            }
        }
    }

    private static void reportRecreated(PartitionId id, List<Peer> peers) {
        if (peers.size() == 1) {
            log.error(
                    "the files of the only replica are gone, so it restarts without records; to get them back, restore"
                            + " the data directory partition={}",
                    id);
        } else {
            log.warn(
                    "a missing replica may have existed before, so it does not vote until it has entries; if there is no"
                            + " leader, start the other brokers or run 'flotilla partition recover' partition={}",
                    id);
        }
    }

    private PartitionReplica createFiles(PartitionId id, PartitionSettings partitionSettings) throws IOException {
        invalidateIndex(id);
        directories.create(id, 0, partitionSettings);
        log.info("created replica partition={}", id);
        synchronized (lock) {
            return add(id, 0, partitionSettings);
        }
    }

    /** Drops the index and the cached checksums of a closed replica, because its new segments may have the same sizes. */
    void forgetSegments(PartitionId id) throws IOException {
        exports.forget(id);
        invalidateIndex(id);
    }

    /** Removes the index of an earlier replica. An index without a mark is cleared when its log is opened. */
    private void invalidateIndex(PartitionId id) throws IOException {
        LogIndex earlier = index.of(id.groupId());
        if (earlier.marked().isPresent()) {
            earlier.clear();
        }
    }

    private void createMember(PartitionReplica replica, List<Peer> peers, RaftHost host) throws IOException {
        try {
            directories.storeOrigin(replica.id(), replica.origin());
            join(replica, host.create(replica.groupId(), peers));
        } catch (DamagedMember forgotten) { // the replica's directory was lost, but it had joined its group
            replica.failed(forgotten);
        } catch (IOException | RuntimeException failure) {
            if (host.group(replica.groupId()).isEmpty() && !hadGroup(replica.id())) {
                synchronized (lock) {
                    replicas.remove(replica.id()); // it has no member to reopen, so the next call must start over
                }
            }
            throw failure;
        }
    }

    /** As {@link PartitionHost#join}. */
    void join(PartitionId id, int incarnation, PartitionSettings partitionSettings) throws IOException {
        synchronized (lock) {
            RaftHost host = attachedHost();
            awaitCreation(id);
            if (replicas.get(id) != null) {
                return;
            }
            invalidateIndex(id);
            directories.create(id, incarnation, partitionSettings);
            directories.markJoined(id); // after a crash from here on, the replica must not bootstrap the group
            PartitionReplica replica = add(id, incarnation, partitionSettings);
            try {
                replica.attach(host.rejoin(replica.groupId()));
            } catch (IOException | RuntimeException failure) {
                forget(id);
                throw failure;
            }
            log.info("created replica, which joins its group partition={}", id);
            repairs.joining(underRepair(replica));
        }
    }

    /** As {@link PartitionHost#install}. */
    void install(PartitionId id, int incarnation, Path files) throws IOException {
        synchronized (lock) {
            awaitCreation(id);
            if (replicas.get(id) != null) {
                throw new IOException("partition " + id + " already has a replica here, so " + files + " is not used");
            }
            PartitionSettings restored = CheckpointFile.read(files, id).settings();
            invalidateIndex(id);
            new IncarnationMarker(incarnation, incarnation - 1, IncarnationMarker.UNKNOWN).write(files);
            directories.moveIn(id, files);
            add(id, incarnation, restored).awaitRecovery();
        }
    }

    /** As {@link PartitionHost#pause}. */
    void pause(PartitionId id, Throwable reason) throws IOException {
        synchronized (lock) {
            RaftHost host = attachedHost();
            PartitionReplica replica = findUnlessDeleting(id);
            if (replica != null && replica.isAttached() && !replica.hasFailed()) {
                host.suspend(replica.groupId()); // first, so that its last checkpoint is that of a healthy replica
                replica.pause(reason);
                log.warn("paused replica partition={}: {}", id, reason.getMessage());
            }
        }
    }

    /** Changes a replica's files, and returns whether it did. */
    interface Change {
        boolean apply(RaftHost host) throws IOException;
    }

    /** Applies a change while nothing else opens or closes the replica. Skips one that is deleted, or has stopped to rejoin its group. */
    boolean exclusively(PartitionReplica replica, Change change) throws IOException {
        synchronized (lock) {
            return findUnlessDeleting(replica.id()) == replica
                    && !(replica.hasFailed() && repairs.isRejoining(replica.id()))
                    && change.apply(attachedHost());
        }
    }

    /**
     * Stores the source's Raft configuration for a stopped replica, which will skip the entries before the fetched checkpoint
     * (Raft dissertation, §5.1). A running or rejoining replica gets it with InstallSnapshot.
     */
    void adoptConfiguration(GroupId group, ReplicaSource.Offer offer) throws IOException {
        PartitionReplica replica = replicas.ofGroup(group);
        Optional<ByteBuffer> configuration = offer.configuration();
        if (replica == null || !replica.hasFailed() || configuration.isEmpty()) {
            return;
        }
        long snapshotIndex = offer.manifest().position().index();
        synchronized (lock) {
            if (findUnlessDeleting(replica.id()) == replica
                    && replica.hasFailed()
                    && !repairs.isRejoining(replica.id())) {
                attachedHost().adoptConfiguration(group, configuration.get(), snapshotIndex);
            }
        }
    }

    /** As {@link PartitionHost#reopen}. */
    void reopen(PartitionId id) throws IOException {
        synchronized (lock) {
            RaftHost host = attachedHost();
            PartitionReplica replica = findUnlessDeleting(id);
            if (replica == null || !replica.hasFailed()) {
                return;
            }
            host.suspend(replica.groupId()); // closes the remains of a failed member
            replica.clearFailure();
            try {
                join(replica, host.resume(replica.groupId()));
                log.info("reopened replica partition={}", id);
            } catch (IOException | RuntimeException untrusted) {
                replica.failed(untrusted);
                repairs.refused(id, untrusted);
                throw untrusted;
            }
        }
    }

    /** As {@link PartitionHost#delete}. Other replicas can be created and opened while its member stops. */
    void delete(PartitionId id) throws IOException {
        RaftHost host = host();
        PartitionReplica replica;
        synchronized (lock) {
            replica = findUnlessDeleting(id);
            if (replica == null) {
                return;
            }
            host.announceRemoval(replica.groupId()); // first: the Raft files of a deleted replica are orphans
            directories.markDeleted(id);
            deleting.add(id);
        }
        try {
            host.remove(replica.groupId());
            synchronized (lock) {
                forget(id);
            }
        } finally {
            synchronized (lock) {
                deleting.remove(id);
            }
        }
    }

    /** Returns the replica unless it is missing or being deleted. Waits for one that is being created. */
    @Nullable
    PartitionReplica findUnlessDeleting(PartitionId id) {
        synchronized (lock) {
            awaitCreation(id);
            return deleting.contains(id) ? null : replicas.get(id);
        }
    }

    /** Waits as for the lock itself: an interrupt does not end the wait. */
    @GuardedBy("lock")
    private void awaitCreation(PartitionId id) {
        boolean interrupted = false;
        while (creating.contains(id)) {
            try {
                lock.wait();
            } catch (InterruptedException keptForTheCaller) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void forget(PartitionId id) throws IOException {
        replicas.remove(id);
        repairs.forget(id);
        exports.forget(id);
        directories.delete(id);
        try {
            index.of(id.groupId()).clear();
        } catch (IOException failed) {
            log.error("the index keeps rows of a deleted replica until the next start partition={}", id, failed);
        }
        log.info("deleted replica partition={}", id);
    }

    /** As {@link PartitionHost#recover}. */
    void recover(PartitionId id, int incarnation, int epochMin) throws IOException {
        synchronized (lock) {
            RaftHost host = attachedHost();
            PartitionReplica replica = findUnlessDeleting(id);
            if (replica != null) {
                uncleanRecovery.recover(replica, incarnation, epochMin, host);
            }
        }
    }

    /** As {@link PartitionHost#quarantine}. */
    void quarantine(PartitionId id) throws IOException {
        synchronized (lock) {
            RaftHost host = attachedHost();
            PartitionReplica replica = findUnlessDeleting(id);
            if (replica != null) {
                uncleanRecovery.quarantine(replica, host);
            }
        }
    }

    /** Aborts running repairs. */
    @Override
    public void close() {
        repairs.close();
    }
}
