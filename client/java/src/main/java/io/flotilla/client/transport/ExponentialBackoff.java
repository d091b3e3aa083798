package io.flotilla.client.transport;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Exponential backoff with jitter. The delay doubles from the minimum to the maximum, and is drawn from the upper half
 * of its range so that clients do not retry in lockstep. The first retry with a leader hint has no delay.
 *
 * <p>Threading: confined to its owner's thread.
 */
public final class ExponentialBackoff {
    private static final int DOUBLINGS_MAX = 30;

    private final long minNanos;
    private final long maxNanos;
    private final RandomGenerator random;
    private int failures;

    /**
     * @param min the delay of the first retry, more than 0
     * @param max the longest delay, {@code min} or more
     */
    public ExponentialBackoff(Duration min, Duration max, RandomGenerator random) {
        this.minNanos = min.toNanos();
        this.maxNanos = max.toNanos();
        this.random = random;
    }

    /**
     * Counts a failure.
     *
     * @param hasLeaderHint whether the error named another broker to try
     * @return nanoseconds to wait before the next attempt; 0 or more
     */
    public long nextDelayNanos(boolean hasLeaderHint) {
        int failuresBefore = failures;
        failures = Math.min(failures + 1, DOUBLINGS_MAX);
        if (hasLeaderHint && failuresBefore == 0) {
            return 0;
        }
        long ceiling = minNanos << Math.min(failuresBefore, DOUBLINGS_MAX);
        long bounded = ceiling <= 0 || ceiling > maxNanos ? maxNanos : ceiling;
        return bounded / 2 + (long) (random.nextDouble() * (bounded - bounded / 2));
    }

    /** Resets the delay after a successful attempt. */
    public void succeeded() {
        failures = 0;
    }

    /** Failures since the last success. */
    public int failures() {
        return failures;
    }
}
