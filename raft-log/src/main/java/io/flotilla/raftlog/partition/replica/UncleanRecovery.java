package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.state.CheckpointFile;
import io.flotilla.raftlog.partition.state.IncarnationMarker;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.RaftHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a partition that has permanently lost its majority by starting a new incarnation, which corresponds to
 * Kafka's unclean leader election. The surviving replica bootstraps the new Raft group with all its records. Every
 * other replica is quarantined and then recreated.
 *
 * <p>Threading: methods that change a replica require the lock of the replicas' owner; the others may be called by any
 * thread.
 */
final class UncleanRecovery {
    private static final Logger log = LoggerFactory.getLogger(UncleanRecovery.class);

    private final ReplicaDirectories directories;
    private final Owner owner;

    /** The operations of the replicas' owner. */
    interface Owner {
        /** Registers a replica of this incarnation in place of the former one. */
        PartitionReplica replace(PartitionReplica former, int incarnation);

        /** Discards a replica's in-memory state and keeps its files. */
        void forget(PartitionId id);
    }

    UncleanRecovery(ReplicaDirectories directories, Owner owner) {
        this.directories = directories;
        this.owner = owner;
    }

    /**
     * Makes the replica the first of the partition's next incarnation. A crash is harmless: the marker is written
     * first, and the call is repeated.
     *
     * @param epochMin the leaders of the new group have higher epochs
     */
    void recover(PartitionReplica before, int incarnation, int epochMin, RaftHost host) throws IOException {
        PartitionId id = before.id();
        IncarnationMarker mark = directories.incarnation(id);
        if (mark.incarnation() >= incarnation && !mark.isUnfinished()) {
            return;
        }
        GroupId lost = id.groupId(mark.sourceIncarnation());
        GroupId successor = id.groupId(incarnation);
        log.warn(
                "recovering a partition from this replica alone partition={} incarnation={} highWatermark={}",
                id,
                incarnation,
                before.highWatermark());
        IncarnationMarker begun =
                new IncarnationMarker(incarnation, mark.sourceIncarnation(), IncarnationMarker.UNKNOWN);
        directories.clearDiverged(id); // the operator has chosen its history
        begun.write(directories.of(id));
        host.suspend(lost); // first, so that its last checkpoint is that of a healthy replica
        before.pause(new IOException("its partition continues as incarnation " + incarnation));
        PartitionReplica replica = before.groupId().equals(successor) ? before : owner.replace(before, incarnation);
        replica.clearFailure();
        try {
            host.inherit(lost, successor, epochMin);
            finish(replica);
            replica.attach(host.resume(successor));
        } catch (IOException | RuntimeException failure) {
            replica.failed(failure);
            throw failure;
        }
    }

    /**
     * Records that the replica's new group has its Raft files, unless that is already recorded. Call it before the
     * replica accepts records.
     */
    void finish(PartitionReplica replica) throws IOException {
        PartitionId id = replica.id();
        IncarnationMarker mark = directories.incarnation(id);
        if (!mark.isUnfinished()) {
            return;
        }
        long end = CheckpointFile.read(directories.of(id), id).end().endOffset();
        mark.finished(end).write(directories.of(id));
        log.warn(
                "recovered a partition from this replica alone: records that only other replicas had are lost"
                        + " partition={} incarnation={} logEndOffset={}",
                id,
                mark.incarnation(),
                end);
    }

    /** Stops a replica of an abandoned incarnation and quarantines its files for the operator. */
    void quarantine(PartitionReplica replica, RaftHost host) throws IOException {
        PartitionId id = replica.id();
        host.suspend(replica.groupId());
        replica.pause(new IOException("its partition continues without it"));
        Path quarantine = directories.quarantine(id); // first: without the replica the Raft files are orphans
        log.warn(
                "a replica was abandoned, and its partition continues without it;"
                        + " its files are moved to {} partition={} highWatermark={}",
                quarantine,
                id,
                replica.highWatermark());
        host.retire(replica.groupId());
        owner.forget(id);
    }

    /**
     * Returns the incarnation of each replica. One whose {@link #recover} has not finished counts as the previous
     * incarnation.
     */
    Map<PartitionId, Integer> incarnationsOf(Stream<PartitionReplica> replicas) {
        Map<PartitionId, Integer> found = new HashMap<>();
        replicas.forEach(replica -> {
            boolean unfinished = replica.hasFailed() && isUnfinished(replica.id());
            found.put(replica.id(), unfinished ? replica.incarnation() - 1 : replica.incarnation());
        });
        return found;
    }

    boolean isUnfinished(PartitionId id) {
        try {
            return directories.incarnation(id).isUnfinished();
        } catch (IOException unreadable) {
            return false; // the replica has already failed for this reason
        }
    }

    /** As {@link PartitionHost#recoveredEndOffset}. */
    OptionalLong recoveredEndOffset(PartitionId id) {
        try {
            long end = directories.incarnation(id).recoveredEndOffset();
            return end == IncarnationMarker.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(end);
        } catch (IOException unreadable) {
            return OptionalLong.empty();
        }
    }

    /** Returns the failure that a replica reports until its interrupted recovery resumes. */
    static IOException interrupted(PartitionReplica replica) {
        return new IOException("the recovery of partition " + replica.id()
                + " from this replica was interrupted; it resumes as soon as the cluster's metadata is available");
    }
}
