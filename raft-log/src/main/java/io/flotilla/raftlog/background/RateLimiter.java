package io.flotilla.raftlog.background;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;

/**
 * A token bucket that allows a number of events in each period, also all at once.
 *
 * <p>Threading: thread-safe.
 */
public final class RateLimiter {
    private final int eventsMax;
    private final long nanosPerEvent;

    /** When the bucket is full again. */
    @GuardedBy("this")
    private long fullNanos;

    public RateLimiter(int eventsMax, Duration period, long nowNanos) {
        this.eventsMax = eventsMax;
        this.nanosPerEvent = period.toNanos() / eventsMax;
        this.fullNanos = nowNanos;
    }

    /** Returns whether an event is allowed now, and counts it if so. */
    public synchronized boolean tryAcquire(long nowNanos) {
        long owedNanos = Math.max(0, fullNanos - nowNanos) + nanosPerEvent;
        if (owedNanos > eventsMax * nanosPerEvent) {
            return false;
        }
        fullNanos = nowNanos + owedNanos;
        return true;
    }
}
