package io.flotilla.client.consumer;

import io.flotilla.client.transport.RetrySchedule;
import org.jspecify.annotations.Nullable;

/**
 * A partition's retry state: when its next attempt is due, and how long brokers have reported it missing.
 *
 * <p>Pure; confined to the {@link Fetcher}'s lock. Times are {@link System#nanoTime} values.
 */
final class RetryState {
    private final RetrySchedule backoff;
    private long nextNanos;
    private @Nullable Long notFoundSinceNanos;

    RetryState(RetrySchedule backoff, long nowNanos) {
        this.backoff = backoff;
        this.nextNanos = nowNanos;
    }

    boolean isDue(long nowNanos) {
        return nowNanos - nextNanos >= 0;
    }

    void retryNow(long nowNanos) {
        nextNanos = nowNanos;
    }

    /** Delays the next attempt by {@link RetrySchedule#nextDelayNanos}, and returns the delay. */
    long backOff(boolean hasLeaderHint, long nowNanos) {
        long delay = backoff.nextDelayNanos(hasLeaderHint);
        nextNanos = nowNanos + delay;
        return delay;
    }

    /** Resets the state, because a broker is serving the partition. */
    void succeeded() {
        backoff.succeeded();
        notFoundSinceNanos = null;
    }

    /**
     * Records that a broker reported the partition missing, and returns for how many nanoseconds brokers have done so.
     */
    long notFound(long nowNanos) {
        if (notFoundSinceNanos == null) {
            notFoundSinceNanos = nowNanos;
        }
        return nowNanos - notFoundSinceNanos;
    }

    /** Discards the earlier reports, which were for another position. */
    void resetNotFound() {
        notFoundSinceNanos = null;
    }
}
