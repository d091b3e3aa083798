package io.flotilla.client.consumer;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.OutOfRangePolicy;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.transport.Failure;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.OffsetOutOfRange;
import io.flotilla.protocol.error.Refused;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how a partition continues after a fetch error: with a retry, with an offset reset, or with an exception from
 * {@code poll}.
 *
 * <p>Confined to the {@link Fetcher}'s lock.
 */
final class FetchErrorHandler {
    private static final Logger LOG = LoggerFactory.getLogger(FetchErrorHandler.class);

    private final OutOfRangePolicy outOfRange;
    private final long topicGraceNanos;
    private final LongSupplier nanoTime;
    private final Listener listener;

    /** Receives the effects that go beyond the cursor. */
    interface Listener {
        /** The partition's presumed leader cannot serve it. */
        void leaderFailed(TopicPartition partition, BrokerAddress broker, Failure failure);

        /** The cursor may retry after this many nanoseconds. */
        void retryIn(long nanos);

        /** A waiting poll has an error to throw. */
        void cursorFailed();
    }

    /**
     * @param topicGrace how long brokers must report a topic missing before it counts as deleted
     * @param nanoTime a clock like {@link System#nanoTime}
     */
    FetchErrorHandler(OutOfRangePolicy outOfRange, Duration topicGrace, LongSupplier nanoTime, Listener consequences) {
        this.outOfRange = outOfRange;
        this.topicGraceNanos = topicGrace.toNanos();
        this.nanoTime = nanoTime;
        this.listener = consequences;
    }

    /** Handles a broker's error for this partition alone. */
    void ended(Cursor cursor, BrokerAddress broker, Failure failure) {
        LOG.debug("partition left its stream partition={} cause={}", cursor.partition, failure.code());
        if (failure.code() == ErrorCode.OFFSET_OUT_OF_RANGE) {
            outOfRange(cursor, failure.cause());
        } else if (failure.code() == ErrorCode.UNKNOWN_TOPIC || failure.code() == ErrorCode.UNKNOWN_PARTITION) {
            notFound(cursor, failure.cause());
            brokerFailed(cursor, broker, failure);
        } else if (failure.code().retriable() || failure.code() == ErrorCode.INTERNAL) {
            brokerFailed(cursor, broker, failure);
        } else {
            fail(cursor, failure.cause());
        }
    }

    /** Handles a presumed leader that cannot serve the partition. */
    void brokerFailed(Cursor cursor, BrokerAddress broker, Failure failure) {
        if (failure.code() == ErrorCode.INVALID_REQUEST
                || failure.code() == ErrorCode.UNSUPPORTED_VERSION
                || Failure.isAuthError(failure.code())) {
            fail(cursor, failure.cause());
            return;
        }
        listener.leaderFailed(cursor.partition, broker, failure);
        retryLater(cursor, failure.leaderOtherThan(broker).isPresent());
    }

    /**
     * Handles a report that the partition does not exist. The broker may not know it yet, so the cursor fails only
     * after the grace period.
     */
    void notFound(Cursor cursor, LogException failure) {
        if (cursor.retryState.notFound(nanoTime.getAsLong()) >= topicGraceNanos) {
            fail(cursor, failure);
        }
    }

    /**
     * Handles a recreated topic, in which the cursor's offsets are meaningless. All its records are newer than those
     * that were read, so none may be skipped.
     */
    void topicRecreated(Cursor cursor, String newTopicId) {
        if (!cursor.assignedTopicId.isEmpty()) { // the group coordinator is about to revoke it
            notFound(
                    cursor,
                    new Refused(
                            ErrorCode.UNKNOWN_TOPIC,
                            cursor.partition + ": the topic with id " + cursor.assignedTopicId
                                    + " is gone, and the name now belongs to id " + newTopicId,
                            Map.of("topic_id", newTopicId)));
            retryLater(cursor, false);
            return;
        }
        long offset = cursor.position().orElse(0);
        if (outOfRange == OutOfRangePolicy.FAIL) {
            fail(
                    cursor,
                    new OffsetOutOfRange(
                            cursor.partition + ": offset " + offset + " belongs to the topic with id "
                                    + cursor.topicId() + ", which is gone; the name now belongs to id " + newTopicId
                                    + "; seek to its beginning, or set outOfRange",
                            offset,
                            0,
                            0));
            return;
        }
        LOG.warn(
                "topic was recreated, continuing at its beginning partition={} offset={} topicId={} newTopicId={}",
                cursor.partition,
                offset,
                cursor.topicId(),
                newTopicId);
        cursor.resetTo(Position.beginning());
        retryLater(cursor, true);
    }

    /** Fails the cursor with an error that neither another broker nor waiting can fix. */
    void fail(Cursor cursor, LogException failure) {
        cursor.fail(failure);
        listener.cursorFailed();
    }

    /** @param hasLeaderHint whether the error named another broker to try */
    void retryLater(Cursor cursor, boolean hasLeaderHint) {
        listener.retryIn(cursor.retryState.backOff(hasLeaderHint, nanoTime.getAsLong()));
    }

    private void outOfRange(Cursor cursor, LogException failure) {
        if (!(failure instanceof OffsetOutOfRange range)) {
            fail(cursor, failure);
            return;
        }
        switch (outOfRange) {
            case FAIL ->
                fail(
                        cursor,
                        new OffsetOutOfRange(
                                cursor.partition + ": " + range.getMessage() + "; seek elsewhere, or set outOfRange",
                                range.offset(),
                                range.logStartOffset(),
                                range.highWatermark()));
            case EARLIEST -> reset(cursor, range, range.logStartOffset());
            case LATEST -> reset(cursor, range, range.highWatermark());
        }
    }

    private void reset(Cursor cursor, OffsetOutOfRange range, long target) {
        LOG.warn(
                "offset out of range, resetting the position partition={} offset={} logStartOffset={} highWatermark={}"
                        + " target={}",
                cursor.partition,
                range.offset(),
                range.logStartOffset(),
                range.highWatermark(),
                target);
        cursor.resetTo(Position.offset(target));
        retryLater(cursor, true);
    }
}
