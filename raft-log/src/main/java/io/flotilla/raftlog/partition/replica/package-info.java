/**
 * A broker's partition replicas. {@link io.flotilla.raftlog.partition.replica.PartitionHost} owns them, and
 * {@code ReplicaLifecycle} creates, opens and deletes them together with their Raft members. {@code PartitionReplica}
 * implements {@code Partition}.
 *
 * <p>Append: a batch arrives as a {@code ValidBatch}. {@code BatchCoalescer} combines it with others,
 * {@link io.flotilla.raftlog.partition.replica.EntryProposer} encodes them as an {@code AppendEntry}, and the Raft
 * group in the {@code GroupHandle} makes that entry durable on a majority. Every replica applies it in
 * {@code partition.state}, and on the leader the {@code AppendOutcomes} go back to the producer. {@code AppliedLog}
 * serves reads.
 *
 * <p>Failure: a replica whose Raft log or segments cannot be written or read stops immediately.
 * {@code PartitionReplica.failed} closes its Raft member, so that it neither votes nor acknowledges on the basis of
 * data that may be missing. The package {@code repair} then fetches its files, reopens it, or has its member leave and
 * rejoin the group. {@link io.flotilla.raftlog.partition.replica.ReplicaExports} serves files to other brokers, and
 * {@code UncleanRecovery} restarts a partition that has lost its majority.
 *
 * <h2>Retention and compaction</h2>
 *
 * <p>A user advances the log start offset with {@code TrimPartition} ({@code flotilla topic trim});
 * {@code RetentionLoop} does so on the leader, by the pure rules in {@code Retention}. Both propose an
 * {@code AdvanceLogStart}. When it is applied, every replica hides the records before the new start, and
 * {@code PartitionRules} removes the leader epochs that end before it. The segments are deleted once a checkpoint with
 * that start is durable. A read below the start fails with {@code OFFSET_OUT_OF_RANGE} and the remaining range. When no
 * record remains, the active segment rolls and offsets continue in an empty one.
 *
 * <p>In a compacted topic a record is also removed when a newer one has its key. The leader's {@code CompactionLoop}
 * proposes {@code RollSegment} and {@code Compact}, and each replica's {@code LogCleaner} does the work (ADR 0023).
 */
@NullMarked
package io.flotilla.raftlog.partition.replica;

import org.jspecify.annotations.NullMarked;
