/**
 * The Raft state machine of a partition. {@link io.flotilla.raftlog.partition.state.PartitionStateMachine} decodes each
 * committed entry, and {@code EntryApplier} runs it through the rules and appends the accepted batches to the segments.
 * The state machine knows its replica only as {@code PartitionStateMachine.Owner}.
 *
 * <p>The Raft log is the write-ahead log, so segments are synced in the background
 * ({@link io.flotilla.raftlog.partition.state.FlushScheduler}). {@code Checkpointer} makes the segments, the index and
 * the {@link io.flotilla.raftlog.partition.state.Checkpoint} durable in that order. After a crash everything after the
 * checkpoint is truncated, and the Raft group applies it again.
 *
 * <p>{@link io.flotilla.raftlog.partition.state.LogCleaner} runs the pure {@code Compactor} for each replicated
 * compaction command, and has the checkpointer swap the new files in (ADR 0023).
 * {@link io.flotilla.raftlog.partition.state.PartitionCatchUp} installs another replica's files when the Raft log no
 * longer has the entries that this one needs.
 *
 * <p>Threading: one thread at a time applies entries; flushes and compactions run on the scheduler's threads.
 */
@NullMarked
package io.flotilla.raftlog.partition.state;

import org.jspecify.annotations.NullMarked;
