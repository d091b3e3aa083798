package io.flotilla.raftlog.background;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Limits the log lines of an operation that keeps failing, which may be retried every second for a long time. The
 * caller supplies the time.
 *
 * <p>Threading: not thread-safe.
 */
public final class LogThrottle {
    private static final long REMINDER_NANOS = Duration.ofMinutes(1).toNanos();

    /** Distinct reasons that are logged immediately; further ones appear only in the periodic reminder. */
    private static final int REASONS_MAX = 16;

    /** Reasons that differ only in numbers (terms, ports, durations) count as the same reason. */
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private final long sinceNanos;
    private final Set<String> loggedReasons = new HashSet<>();
    private long loggedAtNanos;

    public LogThrottle(long nowNanos) {
        this.sinceNanos = nowNanos;
        this.loggedAtNanos = nowNanos;
    }

    /**
     * Records a failed attempt.
     *
     * @return the time since the first failure if this one should be logged: when its reason is new, and otherwise once
     *     a minute
     */
    public Optional<Duration> onFailure(String reason, long nowNanos) {
        boolean isNew = loggedReasons.size() < REASONS_MAX
                && loggedReasons.add(NUMBER.matcher(reason).replaceAll("#"));
        if (!isNew && nowNanos - loggedAtNanos < REMINDER_NANOS) {
            return Optional.empty();
        }
        loggedAtNanos = nowNanos;
        return Optional.of(Duration.ofNanos(nowNanos - sinceNanos));
    }
}
