package io.flotilla.chaos.workload;

import java.util.concurrent.locks.LockSupport;

/**
 * Spreads work evenly over time. A caller that is late may catch up on a bounded backlog in a burst.
 *
 * <p>Threading: confined to the thread that is paced.
 */
final class RateLimiter {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double BACKLOG_SECONDS_MAX = 2;

    /** The longest wait, so that a thread notices soon that it should stop. */
    private static final long WAIT_NANOS_MAX = 500_000_000;

    private final double perSecond;
    private double dueNanos = System.nanoTime();

    RateLimiter(double perSecond) {
        if (!(perSecond > 0)) {
            throw new IllegalArgumentException("rate " + perSecond + " is not above 0");
        }
        this.perSecond = perSecond;
    }

    /** Waits briefly if no work is due, and returns whether some is. */
    boolean awaitDue() {
        long waitNanos = (long) (dueNanos - System.nanoTime());
        if (waitNanos > 0) {
            LockSupport.parkNanos(Math.min(waitNanos, WAIT_NANOS_MAX));
        }
        return dueNanos - System.nanoTime() <= 0;
    }

    /** Records that the given amount of work was done. */
    void done(int pieces) {
        double earliest = System.nanoTime() - BACKLOG_SECONDS_MAX * NANOS_PER_SECOND;
        dueNanos = Math.max(dueNanos, earliest) + pieces * NANOS_PER_SECOND / perSecond;
    }
}
