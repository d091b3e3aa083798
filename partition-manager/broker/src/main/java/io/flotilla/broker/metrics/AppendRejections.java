package io.flotilla.broker.metrics;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The topics whose latest batches were all rejected for a reason that no retry changes.
 *
 * <p>Threading: safe for all threads.
 */
public final class AppendRejections {
    static final int TOPICS_MAX = 100;
    static final Duration KEPT = Duration.ofMinutes(5);

    private static final int REASON_LENGTH_MAX = 500;
    private static final Set<ErrorCode> OF_THE_BATCH = Set.of(
            ErrorCode.CORRUPT_BATCH,
            ErrorCode.INVALID_RECORD,
            ErrorCode.UNSUPPORTED_COMPRESSION,
            ErrorCode.RECORD_TOO_LARGE);

    private final Map<String, Series> byTopic = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    /** @param reason of the last one */
    public record Series(long count, long firstNanos, long lastNanos, String reason) {
        public Duration duration() {
            return Duration.ofNanos(lastNanos - firstNanos);
        }
    }

    AppendRejections(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** @param failure null if the batch was appended */
    public void onResult(String topic, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (failure == null && byTopic.containsKey(topic)) {
            byTopic.remove(topic);
        } else if (cause instanceof LogException refused && OF_THE_BATCH.contains(refused.code())) {
            add(topic, String.valueOf(refused.getMessage()));
        }
    }

    private synchronized void add(String topic, String reason) {
        forgetOld();
        long now = nanoTime.getAsLong();
        if (byTopic.size() < TOPICS_MAX || byTopic.containsKey(topic)) {
            byTopic.merge(
                    topic,
                    new Series(1, now, now, reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX))),
                    (before, last) -> new Series(before.count() + 1, before.firstNanos(), now, last.reason()));
        }
    }

    private void forgetOld() {
        long now = nanoTime.getAsLong();
        byTopic.values().removeIf(series -> now - series.lastNanos() > KEPT.toNanos());
    }

    public SortedMap<String, Series> byTopic() {
        forgetOld();
        return new TreeMap<>(byTopic);
    }
}
