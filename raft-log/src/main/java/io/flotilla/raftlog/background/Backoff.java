package io.flotilla.raftlog.background;

import com.google.errorprone.annotations.CheckReturnValue;
import java.time.Duration;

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
            throw new IllegalArgumentException(
                    "backoff from " + first + " to " + max + "; allowed: 1 ms or more, and no less at the end");
        }
    }

    /** @param failures consecutive failures, 1 or more */
    public long pauseMillis(int failures) {
        int doublings = Math.min(failures - 1, Long.numberOfLeadingZeros(first.toMillis()) - 2);
        return Math.min(first.toMillis() << doublings, max.toMillis());
    }
}
