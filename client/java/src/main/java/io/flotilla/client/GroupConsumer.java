package io.flotilla.client;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the partitions that the group coordinator assigns to it, each from the group's committed offset.
 *
 * <p><b>At-least-once delivery:</b> the records of a {@link #poll} count as processed when the next poll begins or when
 * {@link #commit()} is called. Only processed records are committed. An application that processes each poll's records
 * before the next poll therefore loses none: after a failure, the group resumes at the last commit.
 *
 * <p><b>Rebalances:</b> a partition that moves to another member is revoked inside {@code poll}, after the processed
 * records are committed. The other partitions are read without interruption. A consumer that is neither polled nor
 * closed within {@link GroupSettings#revocationTimeout()} of a revocation loses its membership.
 *
 * <p><b>Membership</b> is maintained by background heartbeats, as long as {@code poll} is called every
 * {@link GroupSettings#pollIntervalMax()}. A consumer that loses its membership loses its partitions too, and rejoins
 * in the next {@code poll}.
 *
 * <p><b>Threading:</b> not thread-safe. Concurrent use fails with {@link java.util.ConcurrentModificationException}.
 * Only {@link #wakeup()} may be called from any thread. Futures complete on client threads, so their callbacks must not
 * block.
 */
public interface GroupConsumer extends AutoCloseable {
    /** Replaces the subscription with these topics, of which there must be at least one. */
    void subscribe(Collection<String> topics);

    /**
     * Replaces the subscription with all topics whose whole name matches, including those that are created later.
     *
     * @param topicPattern a regular expression in RE2 syntax; if the broker rejects it, {@link #poll} throws
     *     INVALID_REQUEST
     */
    void subscribePattern(String topicPattern);

    /** Returns the current assignment, which changes only inside {@link #poll}. */
    Set<TopicPartition> assignment();

    /**
     * Returns the next records, at most {@link ConsumerSettings#pollRecordsMax()}. The records of each partition are in
     * offset order. Waits up to {@code timeout} for the first record, and returns an empty list if none arrives.
     *
     * @throws WakeupException if {@link #wakeup()} was called
     * @throws io.flotilla.protocol.error.LogException as {@link Consumer#poll}; GROUP_FULL, INSTANCE_IN_USE (another
     *     live process has the same instance id) or INVALID_REQUEST if the group rejects this member
     */
    List<ConsumerRecord> poll(Duration timeout);

    /**
     * Commits all records that were returned, and waits until the commit is durable.
     *
     * @throws io.flotilla.protocol.error.LogException FENCED_MEMBER_EPOCH or UNKNOWN_MEMBER if a partition has moved to
     *     another member, which will process its records again; TIMEOUT if there is no response within the request
     *     timeout, in which case the outcome is unknown
     */
    void commit();

    /**
     * Like {@link #commit()}, but does not wait. Commits take effect in the order of the calls, and the consumer waits
     * for them before it releases partitions or closes.
     */
    CompletableFuture<Void> commitAsync();

    /**
     * Commits these offsets, regardless of what was returned. If producers split large values, commit
     * {@link #position}: unlike a record's offset plus one, it stays before any incomplete value.
     *
     * <p>Automatic commits, including those on revocation and {@link #close}, do not undo this one. They resume for a
     * partition when more of its records count as processed and its position has reached the given offset, or after a
     * {@link #seek}.
     *
     * @throws io.flotilla.protocol.error.LogException as {@link #commit()}
     * @throws IllegalArgumentException if a partition is not assigned
     */
    void commit(Map<TopicPartition, CommittedOffset> offsets);

    /** Like {@link #commit(Map)}, but does not wait. */
    CompletableFuture<Void> commitAsync(Map<TopicPartition, CommittedOffset> offsets);

    /**
     * Returns the group's committed offsets. Partitions without one are omitted.
     *
     * @throws io.flotilla.protocol.error.LogException TIMEOUT if there is no response within the request timeout
     */
    Map<TopicPartition, CommittedOffset> committed(Collection<TopicPartition> partitions);

    /**
     * Changes the position of an assigned partition.
     *
     * @throws IllegalArgumentException if the partition is not assigned
     */
    void seek(TopicPartition partition, Position position);

    /** See {@link Consumer#position}. */
    long position(TopicPartition partition);

    /** See {@link Consumer#highWatermark}. */
    OptionalLong highWatermark(TopicPartition partition);

    /** See {@link Consumer#lag}. */
    OptionalLong lag(TopicPartition partition);

    /** Stops reading these partitions until {@link #resume}; they stay assigned to this member. */
    void pause(Collection<TopicPartition> partitions);

    void resume(Collection<TopicPartition> partitions);

    Set<TopicPartition> paused();

    /** Makes the current poll, or else the next one, throw {@link WakeupException}. Any thread may call it. */
    void wakeup();

    /**
     * Commits the processed records, if automatic commits are on, and leaves the group. A static member keeps its
     * assignment for the session timeout. The records of the last poll count as processed only if {@link #commit()} was
     * called since, because the consumer may be closing after a failure. Takes at most the request timeout, and may be
     * called more than once.
     */
    @Override
    void close();
}
