package io.flotilla.chaos.check.availability;

import java.time.Duration;
import java.util.Locale;

/**
 * A period in which a probe waited to be served.
 *
 * @param error the last error in that period; empty if no attempt failed
 */
public record Outage(String probe, long fromNanos, long toNanos, String error) {
    /** The longest outage that one broken broker may cause, and that the health commands may fail to report. */
    public static final Duration LIMIT = Duration.ofSeconds(30);

    public Duration length() {
        return Duration.ofNanos(toNanos - fromNanos);
    }

    public boolean exceedsLimit() {
        return length().compareTo(LIMIT) > 0;
    }

    /** Returns the part between two times, which may have the length 0. */
    Outage within(long startNanos, long endNanos) {
        long from = Math.max(fromNanos, startNanos);
        return new Outage(probe, from, Math.max(from, Math.min(toNanos, endNanos)), error);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "'%s' was not served from %.1f s to %.1f s%s",
                probe,
                fromNanos / 1e9,
                toNanos / 1e9,
                error.isEmpty() ? "" : " (" + error + ")");
    }
}
