package io.flotilla.raftlog.partition;

import io.flotilla.raftlog.raft.GroupProgress;
import io.flotilla.raftlog.raft.Leadership;
import java.util.Optional;

/**
 * The statistics of one replica. The values are read one after another while the replica runs, so they are not an
 * atomic snapshot.
 *
 * @param failure the cause, if the replica has failed
 * @param highWatermark the first uncommitted offset; also the log end offset, since records get their offsets
 *     when they are committed
 * @param logBytes the size of its segments
 * @param logSegments the number of segments; 0, like the size, while the replica is not open
 * @param pendingBytes the size of the batches that wait for a result
 * @param progress the progress of its Raft member; empty while that is not open
 */
public record ReplicaStatistics(
        PartitionId id,
        Leadership leadership,
        Optional<Throwable> failure,
        long logStartOffset,
        long highWatermark,
        long logBytes,
        int logSegments,
        long pendingBytes,
        Optional<GroupProgress> progress) {}
