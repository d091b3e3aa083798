package io.flotilla.metadata.replica;

import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.store.CommandFormat;
import io.flotilla.metadata.store.Snapshot;
import io.flotilla.metadata.store.SnapshotFile;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.clock.ClusterClock;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.partition.Partition.Listening;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.raftlog.raft.ReplicatedState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One voter of the metadata group.
 *
 * <p>To start, call {@link #open}, open the Raft host with a factory that returns {@link #state} for
 * {@link #groupIdOf}, start the host, and call {@link #attach}. Close the host first.
 *
 * <p>Threading: every method may be called by any thread and returns immediately.
 */
public final class MetadataReplica implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataReplica.class);

    private final Path directory;
    private final MetadataStateMachine state;
    private final SteadyClock clock;
    private volatile @Nullable ReplicatedGroup group;

    private MetadataReplica(Path directory, MetadataStateMachine state, SteadyClock clock) {
        this.directory = directory;
        this.state = state;
        this.clock = clock;
    }

    /** {@link #open(Path, String, SnapshotSource)} without a source to catch up from. */
    public static MetadataReplica open(Path directory, String clusterId) {
        return open(directory, clusterId, SnapshotSource.NONE);
    }

    /** As below, with the system's clock. */
    public static MetadataReplica open(Path directory, String clusterId, SnapshotSource source) {
        return open(directory, clusterId, source, ClusterClock.ofSystem());
    }

    /**
     * Creates a replica whose snapshots are in their own directory. The directory is created and read when the host
     * opens the group. The caller closes the replica after the host.
     *
     * @param clusterId the cluster id in the broker's data directory; a snapshot of another cluster is rejected
     * @param source provides a snapshot when the group's log no longer has the needed entries
     * @param clock stamps every command that this replica proposes as leader, replacing the sender's time
     */
    public static MetadataReplica open(Path directory, String clusterId, SnapshotSource source, SteadyClock clock) {
        return new MetadataReplica(directory, new MetadataStateMachine(directory, clusterId, source), clock);
    }

    /** Returns the id of a cluster's metadata group. Every broker derives the same id without coordination. */
    public static GroupId groupIdOf(String clusterId) {
        byte[] name = ("flotilla metadata of " + clusterId).getBytes(StandardCharsets.UTF_8);
        return new GroupId(UUID.nameUUIDFromBytes(name));
    }

    /** Returns the state machine that the host's factory must provide for {@link #groupIdOf}. */
    public ReplicatedState state() {
        return state;
    }

    /** Attaches the replica's group, once the host has opened or created it. */
    public void attach(ReplicatedGroup opened) {
        group = opened;
    }

    /**
     * Returns the latest image applied here. It has version 0 before the group opens, and may lag behind the leader's.
     */
    public MetadataImage image() {
        return state.image();
    }

    /** The transactional ids as of the newest entry applied here. */
    public Transactions transactions() {
        return state.current().transactions();
    }

    /** Returns the state after the latest entry applied here that began a round of the backup. */
    public Optional<Snapshot> roundSnapshot() {
        return state.roundSnapshot();
    }

    /** The consumer groups as of the newest entry applied here. */
    public Groups groups() {
        return state.groups();
    }

    /**
     * Completes when this replica, as leader, has applied everything that was committed before the call (ReadIndex).
     * Fails as {@link ReplicatedGroup#readBarrier} does, and with {@code BROKER_NOT_AVAILABLE} before the group is
     * attached.
     */
    public CompletableFuture<Void> readBarrier() {
        ReplicatedGroup opened = group;
        return opened == null ? CompletableFuture.failedFuture(starting()) : opened.readBarrier();
    }

    private static Refused starting() {
        return new Refused(ErrorCode.BROKER_NOT_AVAILABLE, "this broker's metadata replica is still starting; retry");
    }

    /** An earlier image of this replica; empty if it is not one of the last few that were applied here. */
    public Optional<MetadataImage> recentImage(long version) {
        return state.recent().at(version);
    }

    /**
     * Calls the listener with the current image and then with newer ones, skipping those that are superseded while it
     * is busy. All listeners share one thread, so a listener must hand work off.
     */
    public Listening listen(Consumer<MetadataImage> listener) {
        return state.listeners().add(listener);
    }

    /**
     * Replicates a command, stamped with this replica's clock. A rejection is an outcome. The future fails as
     * {@link ReplicatedGroup#propose} does, with {@code BROKER_NOT_AVAILABLE} before the group is attached, and with
     * {@code INVALID_REQUEST} for a command above 1 MiB. This method never throws.
     */
    public CompletableFuture<Outcome> propose(MetadataCommand command) {
        ReplicatedGroup opened = group;
        if (opened == null) {
            return CompletableFuture.failedFuture(starting());
        }
        ByteBuffer entry;
        try {
            entry = CommandFormat.encode(command.stampedAt(clock.millis()));
        } catch (Refused tooLarge) {
            return CompletableFuture.failedFuture(tooLarge);
        }
        return opened.propose(entry).thenApply(Outcome.class::cast);
    }

    public Leadership leadership() {
        ReplicatedGroup opened = group;
        return opened == null ? Leadership.UNKNOWN : opened.leadership();
    }

    /** Returns whether this replica knows a leader and has applied an entry of its term, so that it shares its history. */
    public boolean hasAppliedCurrentTerm() {
        Leadership now = leadership();
        return now.leader().isPresent() && state.current().position().term() == now.term();
    }

    /** Returns the cause if the replica has stopped by itself, for example after a disk failure. */
    public Optional<Throwable> failure() {
        return state.failure();
    }

    /**
     * Returns a snapshot of the latest applied state, for a lagging voter.
     *
     * @param minIndex the Raft index that it must include
     * @return bytes in the format of a snapshot file
     * @throws Refused {@code BROKER_NOT_AVAILABLE} if that entry has not been applied here yet
     */
    public ByteBuffer snapshot(long minIndex) {
        Snapshot newest = state.current();
        if (newest.position().index() < minIndex) {
            throw new Refused(
                    ErrorCode.BROKER_NOT_AVAILABLE,
                    "this broker's metadata is at index " + newest.position().index() + ", but " + minIndex
                            + " was requested");
        }
        return SnapshotFile.encode(
                new Snapshot(newest.position(), newest.image(), newest.groups(), newest.transactions(), false));
    }

    /**
     * Quarantines the snapshot, so that the state machine opens empty. Only for a replica whose member rejoins
     * its group.
     *
     * @param quarantine the directory to which it is moved
     */
    public void quarantineSnapshot(Path quarantine) throws IOException {
        SnapshotFile.in(directory)
                .quarantine(quarantine)
                .ifPresent(place -> LOG.warn("moved the snapshot of the metadata to {}", place));
    }

    /** Makes the Raft host's close skip the final snapshot, as a killed process would. */
    public void abandon() {
        state.abandon();
    }

    /** Stops calling listeners. May be called twice. */
    @Override
    public void close() {
        state.shutdown();
    }
}
