package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.catchup.ReplicaManifest;
import io.flotilla.raftlog.catchup.ReplicaSource;
import io.flotilla.raftlog.catchup.RetainedLog;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.repair.Damage;
import io.flotilla.raftlog.partition.repair.IncompleteReplica;
import io.flotilla.raftlog.partition.state.ObsoleteSegments;
import io.flotilla.raftlog.raft.RaftHost;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees disk space by deleting the segments of a lagging replica before the catch-up that would delete them (ADR 0005).
 *
 * <p>It does so only if the group has committed an entry after the end of the replica's Raft log. A majority that does not include this
 * replica then has every committed record. The replica keeps its log and its vote, and stays closed until it has caught up.
 *
 * <p>Threading: thread-safe.
 */
final class SpaceReclaimer {
    private static final Logger log = LoggerFactory.getLogger(SpaceReclaimer.class);

    private final ReplicaLifecycle lifecycle;
    private final ReplicaRegistry replicas;
    private final ReplicaDirectories directories;
    private final ReplicaExports exports;

    SpaceReclaimer(
            ReplicaLifecycle lifecycle,
            ReplicaRegistry replicas,
            ReplicaDirectories directories,
            ReplicaExports exports) {
        this.lifecycle = lifecycle;
        this.replicas = replicas;
        this.directories = directories;
        this.exports = exports;
    }

    /** Frees space for a fetch that does not fit, and returns whether it has deleted anything. */
    boolean forFetch(ReplicaManifest offered, long shortfallBytes) throws IOException {
        PartitionReplica replica = replicas.ofGroup(offered.group());
        if (replica == null) {
            return false;
        }
        Optional<Throwable> failure = replica.failure();
        if (failure.isPresent() ? Damage.of(failure) != Damage.FILES : !replica.isAttached()) {
            return false;
        }
        RetainedLog retained;
        try {
            retained = segmentsOf(replica).retainedFor(offered, shortfallBytes);
        } catch (IOException damaged) { // the fetch may be the repair of the checkpoint
            log.warn("cannot determine the obsolete segments partition={}: {}", replica.id(), damaged.toString());
            return false;
        }
        return reclaim(replica, failure, retained);
    }

    /** As {@link PartitionHost#trimPaused}. */
    void trimPaused(PartitionId id, Throwable reason, ReplicaSource source) throws IOException {
        PartitionReplica replica = replicas.get(id);
        if (replica != null) {
            Optional<RetainedLog> retained = source.retained(replica.groupId());
            if (retained.isPresent()) {
                reclaim(replica, Optional.of(reason), retained.get());
            }
        }
    }

    private boolean reclaim(PartitionReplica replica, Optional<Throwable> failure, RetainedLog retained)
            throws IOException {
        return lifecycle.exclusively(
                replica,
                host -> replica.failure().equals(failure)
                        && isBehind(replica, retained, host)
                        && segmentsOf(replica).bytesBefore(retained.offset()) > 0
                        && stopAndDelete(replica, failure, retained, host));
    }

    private static boolean isBehind(PartitionReplica replica, RetainedLog retained, RaftHost host) {
        return host.logEnd(replica.groupId()) <= retained.committedIndex();
    }

    private boolean stopAndDelete(
            PartitionReplica replica, Optional<Throwable> failure, RetainedLog retained, RaftHost host)
            throws IOException {
        IncompleteReplica incomplete = new IncompleteReplica(retained.committedIndex());
        host.suspend(replica.groupId());
        if (!replica.failure().equals(failure)) { // its last checkpoint has failed
            return false;
        }
        replica.pause(incomplete);
        if (!isBehind(replica, retained, host)) { // a new leader has sent it entries meanwhile
            if (failure.isEmpty()) {
                lifecycle.reopen(replica.id());
            }
            return false;
        }
        failure.filter(cause -> cause instanceof IncompleteReplica || Damage.of(failure) != Damage.FILES)
                .ifPresent(undamaged -> replica.replaceFailure(undamaged, incomplete));
        exports.forget(replica.id());
        ObsoleteSegments segments = segmentsOf(replica);
        long bytes = segments.bytesBefore(retained.offset());
        segments.deleteBefore(retained.offset());
        log.warn(
                "deleted obsolete segments before a catch-up partition={} beforeOffset={} bytes={}",
                replica.id(),
                retained.offset(),
                bytes);
        return true;
    }

    private ObsoleteSegments segmentsOf(PartitionReplica replica) throws IOException {
        return ObsoleteSegments.in(directories.of(replica.id()), replica.id());
    }
}
