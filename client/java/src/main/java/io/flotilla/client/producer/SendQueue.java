package io.flotilla.client.producer;

import io.flotilla.client.ProducerSettings;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One partition's batches from {@code send} until their response: in the accumulator, in the in-flight window, or
 * requeued. Every batch that leaves the queue is completed exactly once.
 *
 * <p>Threading: confined to the producer's sender thread. Time is passed in.
 */
final class SendQueue {
    private static final Logger LOG = LoggerFactory.getLogger(SendQueue.class);

    /** The detail of RECORD_TOO_LARGE with the limit in bytes. */
    private static final String LIMIT_DETAIL = "max_bytes";

    /**
     * A producer id that was idle for this long is abandoned. The partition may forget it after an hour, and could then
     * not detect a duplicate of a batch whose response was lost.
     */
    private static final long IDLE_NANOS_MAX = Duration.ofMinutes(30).toNanos();

    private final TopicPartition partition;
    private final RecordAccumulator recordAccumulator;
    private final InFlightWindow<ProducerBatch> window;
    private final long deliveryNanos;
    private final BatchListener events;

    /**
     * Batches that lost their sequence number with an abandoned producer id. They are sent before the accumulator's.
     */
    private final ArrayDeque<ProducerBatch> requeued = new ArrayDeque<>();

    private long numberedAtNanos;

    /** The last error that prevented progress, which explains why a batch expires. An acknowledgment clears it. */
    private @Nullable LogException lastError;

    SendQueue(
            TopicPartition partition,
            RecordAccumulator recordAccumulator,
            ProducerSettings settings,
            BatchListener events) {
        this.partition = partition;
        this.recordAccumulator = recordAccumulator;
        this.window = new InFlightWindow<>(settings.inFlightBatches());
        this.deliveryNanos = settings.deliveryTimeout().toNanos();
        this.events = events;
    }

    /** Returns the batches that have a sequence number. */
    InFlightWindow<ProducerBatch> window() {
        return window;
    }

    /** Returns whether a batch is ready but there is no producer id to number it. */
    boolean needsProducerId(long nowNanos) {
        return window.needsProducerId() && hasReady(nowNanos);
    }

    /** Moves ready batches into the window, as far as it has capacity. */
    void fill(long nowNanos) {
        if (window.nextSequence() > 0 && nowNanos - numberedAtNanos > IDLE_NANOS_MAX) {
            window.retire();
        }
        while (window.hasCapacity()) {
            ProducerBatch next =
                    requeued.isEmpty() ? recordAccumulator.pollReady(nowNanos).orElse(null) : requeued.pollFirst();
            if (next == null) {
                return;
            }
            next.assignSequence(window.identity(), window.nextSequence());
            if (next.recordCount() > 1 && next.bytes().remaining() > limit().batchBytesMax()) {
                split(next); // it was filled before the limit was lowered
            } else {
                window.add(next, next.recordCount());
                numberedAtNanos = nowNanos;
            }
        }
    }

    private BatchLimit limit() {
        return recordAccumulator.limit();
    }

    private void split(ProducerBatch batch) {
        events.split(batch);
        requeue(batch.split(limit().batchBytesMax()));
    }

    /** Requeues everything for the partition of a recreated topic, which has none of it. */
    void resendToNewTopic() {
        lastError = null;
        requeue(window.reset());
    }

    /** Returns whether no batch is in flight or requeued. The accumulator is not considered. */
    boolean isEmpty() {
        return window.isEmpty() && requeued.isEmpty();
    }

    /** Returns whether any batch is ready or in flight. */
    boolean hasWork(long nowNanos) {
        return !window.isEmpty() || hasReady(nowNanos);
    }

    private boolean hasReady(long nowNanos) {
        return !requeued.isEmpty()
                || recordAccumulator
                        .nextReadyNanos()
                        .filter(at -> at - nowNanos <= 0)
                        .isPresent();
    }

    /** Returns the nanoseconds until a batch is ready or expires; {@link Long#MAX_VALUE} if none will. */
    long nanosToNextDeadline(long nowNanos) {
        long next = Long.MAX_VALUE;
        if (window.needsProducerId() || window.hasCapacity()) {
            // A batch that is already ready waits for a response or for the end of a backoff, not for its linger time.
            next = recordAccumulator
                    .nextReadyNanos()
                    .map(at -> at - nowNanos)
                    .filter(left -> left > 0)
                    .orElse(Long.MAX_VALUE);
        }
        next = Math.min(
                next,
                recordAccumulator.oldestNanos().map(at -> expiry(at, nowNanos)).orElse(Long.MAX_VALUE));
        next = Math.min(
                next,
                window.oldest()
                        .map(batch -> expiry(batch.createdNanos(), nowNanos))
                        .orElse(Long.MAX_VALUE));
        ProducerBatch back = requeued.peekFirst();
        return back == null ? next : Math.min(next, expiry(back.createdNanos(), nowNanos));
    }

    private long expiry(long createdNanos, long nowNanos) {
        return Math.max(0, createdNanos + deliveryNanos - nowNanos);
    }

    void acknowledged(
            long correlationId, long baseOffset, int leaderEpoch, boolean duplicate, OptionalLong logAppendTime) {
        lastError = null;
        window.acknowledged(correlationId).ifPresent(batch -> {
            events.acknowledged(batch);
            batch.acknowledge(partition, baseOffset, leaderEpoch, duplicate, logAppendTime);
        });
    }

    /** Records why nothing can be sent at the moment. */
    void blocked(LogException cause) {
        lastError = cause;
    }

    void rejected(long correlationId, LogException cause) {
        lastError = cause;
        if (cause.code() == ErrorCode.RECORD_TOO_LARGE) {
            limitOf(cause).ifPresent(limit()::onBatchTooLarge);
        }
        apply(window.rejected(correlationId, cause.code()), cause);
    }

    private static Optional<Integer> limitOf(LogException tooLarge) {
        try {
            return Optional.of(Integer.valueOf(tooLarge.details().getOrDefault(LIMIT_DETAIL, "")));
        } catch (NumberFormatException absent) {
            return Optional.empty();
        }
    }

    /**
     * Fails the batches that are older than the delivery timeout.
     *
     * @param leader the last known leader, for the message
     */
    void expire(long nowNanos, Supplier<String> leader) {
        long latest = nowNanos - deliveryNanos;
        InFlightWindow.Resolution<ProducerBatch> resolution = window.expire(batch -> isExpired(batch, latest));
        requeue(resolution.requeued());
        for (InFlightWindow.Failed<ProducerBatch> failed : resolution.failed()) {
            fail(failed.batch(), timeoutError(SendOutcome.of(failed.outcomeUnknown()), leader));
        }
        for (ProducerBatch batch : List.copyOf(requeued)) {
            if (isExpired(batch, latest)) {
                requeued.remove(batch);
                fail(batch, timeoutError(SendOutcome.NOT_APPENDED, leader));
            }
        }
        Optional<ProducerBatch> old = recordAccumulator.pollOlderThan(latest);
        while (old.isPresent()) {
            fail(old.get(), timeoutError(SendOutcome.NOT_APPENDED, leader));
            old = recordAccumulator.pollOlderThan(latest);
        }
    }

    private static boolean isExpired(ProducerBatch batch, long latestNanos) {
        return batch.createdNanos() - latestNanos <= 0;
    }

    private LogException timeoutError(SendOutcome sendOutcome, Supplier<String> leader) {
        LogException previous = lastError;
        String message = partition + " did not acknowledge within the delivery timeout of " + deliveryNanos / 1_000_000
                + " ms; leader last known: " + leader.get();
        return previous == null
                ? sendOutcome.error(ErrorCode.TIMEOUT, message)
                : sendOutcome.error(
                        ErrorCode.TIMEOUT,
                        message + "; last response: " + previous.code() + ", " + previous.getMessage(),
                        previous);
    }

    /** Fails all current batches. Later ones are not affected. */
    void failAll(LogException cause) {
        apply(window.expire(batch -> true), cause);
        List<ProducerBatch> unnumbered = new ArrayList<>(requeued);
        requeued.clear();
        unnumbered.addAll(recordAccumulator.drain());
        for (ProducerBatch batch : unnumbered) {
            fail(batch, errorOf(cause, SendOutcome.NOT_APPENDED));
        }
    }

    private void apply(InFlightWindow.Resolution<ProducerBatch> resolution, LogException cause) {
        requeue(resolution.requeued());
        int divided = 0;
        for (InFlightWindow.Failed<ProducerBatch> failed : resolution.failed()) {
            if (isTooManyRecords(failed, cause)) {
                split(failed.batch());
                divided++;
            } else {
                fail(failed.batch(), errorOf(cause, SendOutcome.of(failed.outcomeUnknown())));
            }
        }
        if (!resolution.requeued().isEmpty() || !resolution.failed().isEmpty()) {
            LOG.info(
                    "sequence restarted partition={} failed={} divided={} kept={} cause={}",
                    partition,
                    resolution.failed().size() - divided,
                    divided,
                    resolution.requeued().size(),
                    cause.code());
        }
    }

    /**
     * A batch that an earlier attempt may have stored must keep its sequence number or fail, because splitting it could
     * store it twice.
     */
    private static boolean isTooManyRecords(InFlightWindow.Failed<ProducerBatch> failed, LogException cause) {
        return cause.code() == ErrorCode.RECORD_TOO_LARGE
                && !failed.outcomeUnknown()
                && failed.batch().recordCount() > 1;
    }

    private LogException errorOf(LogException cause, SendOutcome sendOutcome) {
        return sendOutcome.error(cause.code(), partition + ": " + cause.getMessage(), cause);
    }

    private void requeue(List<ProducerBatch> batches) {
        for (int i = batches.size() - 1; i >= 0; i--) {
            requeued.addFirst(batches.get(i));
        }
    }

    private void fail(ProducerBatch batch, LogException failure) {
        events.failed(batch);
        batch.fail(failure);
    }
}
