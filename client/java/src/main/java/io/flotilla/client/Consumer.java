package io.flotilla.client;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads partitions that the application assigns. Within one assignment no record is skipped or duplicated, even across
 * leader changes and lost connections.
 *
 * <p><b>Threading:</b> not thread-safe. Concurrent use fails with {@link java.util.ConcurrentModificationException}.
 * Only {@link #wakeup()} may be called from any thread.
 *
 * <p>Errors are {@code LogException}s. After a partition has failed, {@link #poll} keeps throwing until you seek in
 * that partition or unassign it, so a partition never stalls silently.
 */
public interface Consumer extends AutoCloseable {
    /**
     * Replaces the assignment with these partitions. A partition that was already assigned keeps its position, and a
     * new one begins at {@code start}. Partitions that are added to a topic later are not read until they are assigned
     * too.
     */
    void assign(Collection<TopicPartition> partitions, Position start);

    /** Like {@link #assign(Collection, Position)}, starting at the beginning. */
    void assign(Collection<TopicPartition> partitions);

    Set<TopicPartition> assignment();

    /**
     * Changes a partition's position. Prefetched records are dropped, and large values that begin before the position
     * are skipped. The call returns immediately; the position is resolved during polling.
     *
     * @throws IllegalArgumentException if the partition is not assigned
     */
    void seek(TopicPartition partition, Position position);

    /**
     * Returns the next records, at most {@link ConsumerSettings#pollRecordsMax()}. The records of each partition are in
     * offset order. Waits up to {@code timeout} for the first record, and returns an empty list if none arrives.
     *
     * @throws WakeupException if {@link #wakeup()} was called
     * @throws io.flotilla.protocol.error.LogException OFFSET_OUT_OF_RANGE (see {@link ConsumerSettings#outOfRange()}),
     *     UNKNOWN_TOPIC, UNKNOWN_PARTITION or CORRUPT_BATCH
     */
    List<ConsumerRecord> poll(Duration timeout);

    /**
     * Returns the offset at which a consumer must start in order to miss nothing. That is the offset of the next record
     * that {@link #poll} will return, or of the first part of a large value that is still incomplete. Blocks while the
     * position is being resolved.
     *
     * @throws IllegalArgumentException if the partition is not assigned
     * @throws io.flotilla.protocol.error.LogException TIMEOUT if the position is not resolved within the request
     *     timeout
     */
    long position(TopicPartition partition);

    /** Returns the first uncommitted offset, as of the leader's last message; empty before its first message. */
    OptionalLong highWatermark(TopicPartition partition);

    /**
     * Returns the number of records between the position and the last known high watermark; empty while that is
     * unknown.
     */
    OptionalLong lag(TopicPartition partition);

    /** Stops reading these partitions until {@link #resume}. They keep their positions. */
    void pause(Collection<TopicPartition> partitions);

    void resume(Collection<TopicPartition> partitions);

    Set<TopicPartition> paused();

    /**
     * Requests each partition's high watermark from its leader. It covers every record that was acknowledged before the
     * call.
     *
     * @throws io.flotilla.protocol.error.LogException TIMEOUT if a response is missing after the request timeout
     */
    Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions);

    /** Requests each partition's log start offset from its leader. Fails as {@link #endOffsets} does. */
    Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions);

    /** Makes the current poll, or else the next one, throw {@link WakeupException}. Any thread may call it. */
    void wakeup();

    /** Closes the consumer. It may be called more than once. */
    @Override
    void close();
}
