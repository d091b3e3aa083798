package io.flotilla.client;

import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes mirror topics, for {@code flotilla mirror run} and programs like it. Every write is conditional, so a repeated one, or one
 * of a second mirror, changes nothing. Calls are retried until {@link ClientSettings#requestTimeout()}, and fail with a {@code
 * LogException}: {@code EndOffsetMismatch} if the partition ends elsewhere, which an earlier attempt may have caused, or CONFLICT if
 * the topic does not mirror the given source.
 *
 * <p>Threading: thread-safe. Futures complete on the client's event loop, so their callbacks must be quick.
 */
public interface MirrorWriter {
    /** The most batches in one {@link #append}. */
    int BATCHES_MAX = 1_024;

    /** The most offsets by which one {@link #advanceStart} passes the end offset. */
    long SKIPPED_OFFSETS_MAX = 1L << 48;

    /** Returns the end of a partition, which includes every write that was acknowledged before the call. */
    CompletableFuture<Tail> tail(TopicPartition partition);

    /** Returns about 1 MiB of stored batches, from the one that holds an offset on; none at the end offset. */
    CompletableFuture<List<RecordBatch>> read(TopicPartition partition, long offset);

    /** Appends consecutive batches of a {@link io.flotilla.protocol.record.MirrorBatchBuilder}, of at most 16 MiB in all. */
    CompletableFuture<Void> append(TopicPartition partition, String sourceTopicId, List<RecordBatch> batches);

    /** Advances the log start offset. Above {@code endOffset}, the partition must end there, and then ends at its new start. */
    CompletableFuture<Void> advanceStart(
            TopicPartition partition, String sourceTopicId, long endOffset, long logStartOffset);

    /**
     * Commits the offsets of a group of the source, without their leader epochs. It blocks.
     *
     * @param overwrite whether these are the group's final offsets, which replace any others; otherwise only copied offsets are replaced,
     *     and final ones only by higher offsets
     * @return the number of partitions that keep their offset
     * @throws io.flotilla.protocol.error.LogException GROUP_NOT_EMPTY
     */
    int copyOffsets(String group, Map<TopicPartition, CommittedOffset> offsets, boolean overwrite);

    /**
     * Reports a mirror's progress by topic name to every broker. It blocks, and fails only if no broker accepts the report.
     *
     * @param mirrorId identifies the process
     */
    void report(String mirrorId, Map<String, MirrorAdmin.Progress> topics, List<String> problems);

    /**
     * The end of a partition.
     *
     * @param gapOffset the partition has no record from this offset on
     * @param lastRecord the record just before that offset, unless there is none among the last 1,000 batches
     */
    record Tail(long logStartOffset, long endOffset, long gapOffset, Optional<LogRecord> lastRecord) {}
}
