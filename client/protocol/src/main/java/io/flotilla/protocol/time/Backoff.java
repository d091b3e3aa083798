package io.flotilla.protocol.time;

import com.google.errorprone.annotations.CheckReturnValue;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * An exponential backoff that doubles with each consecutive failure.
 *
 * @param first the delay after the first failure, 1 ms or more
 * @param max the maximum delay, no less than the first
 */
@CheckReturnValue
public record Backoff(Duration first, Duration max) {
    public Backoff {
        if (first.toMillis() < 1 || max.compareTo(first) < 0) {
            throw new IllegalArgumentException("invalid backoff from " + first + " to " + max
                    + "; it must start at 1 ms or more and not decrease");
        }
    }

    /** @param failures consecutive failures, 1 or more */
    public long pauseMillis(int failures) {
        return TimeUnit.NANOSECONDS.toMillis(pauseNanos(failures));
    }

    /** @param failures consecutive failures, 1 or more */
    public long pauseNanos(int failures) {
        int doublings = Math.min(failures - 1, Long.numberOfLeadingZeros(first.toNanos()) - 1);
        return Math.min(first.toNanos() << doublings, max.toNanos());
    }
}
