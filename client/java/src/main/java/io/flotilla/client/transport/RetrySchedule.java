package io.flotilla.client.transport;

import io.flotilla.client.ClientSettings;
import io.flotilla.protocol.time.Backoff;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The delays between the attempts of one operation. Each is drawn from the upper half of a {@link Backoff}'s delay, so
 * that clients do not retry in lockstep. The first retry with a leader hint has no delay.
 *
 * <p>Threading: confined to its owner's thread.
 */
public final class RetrySchedule {
    private final Backoff backoff;
    private final RandomGenerator random;
    private int failures;

    public RetrySchedule(Backoff backoff, RandomGenerator random) {
        this.backoff = backoff;
        this.random = random;
    }

    public static RetrySchedule of(ClientSettings settings) {
        Backoff backoff = new Backoff(settings.retryBackoffMin(), settings.retryBackoffMax());
        return new RetrySchedule(backoff, new SplittableRandom());
    }

    /**
     * Counts a failure.
     *
     * @param hasLeaderHint whether the error named another broker to try
     * @return nanoseconds to wait before the next attempt; 0 or more
     */
    public long nextDelayNanos(boolean hasLeaderHint) {
        failures = Math.min(failures + 1, Long.SIZE); // no delay can double more often
        if (hasLeaderHint && failures == 1) {
            return 0;
        }
        long ceiling = backoff.pauseNanos(failures);
        return ceiling / 2 + (long) (random.nextDouble() * (ceiling - ceiling / 2));
    }

    /** Resets the delay after a successful attempt. */
    public void succeeded() {
        failures = 0;
    }
}
