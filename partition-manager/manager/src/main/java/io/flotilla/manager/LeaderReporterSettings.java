package io.flotilla.manager;

import io.flotilla.metadata.Limits;
import io.flotilla.protocol.time.Backoff;
import java.time.Duration;

/**
 * The settings of a {@link LeaderReporter}.
 *
 * @param reportsMax reports in one command, 1 to {@link Limits#LEADER_REPORTS_MAX}
 * @param interval how often leaderships are checked, which determines how long clients may see a stale leader hint
 * @param resendTimeout how long to wait for an accepted report to appear in the image before it is sent again
 * @param backoff the delays after failed commands
 */
public record LeaderReporterSettings(int reportsMax, Duration interval, Duration resendTimeout, Backoff backoff) {
    public static final LeaderReporterSettings DEFAULT = new LeaderReporterSettings(
            2_000,
            Duration.ofMillis(200),
            Duration.ofSeconds(5),
            new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5)));

    public LeaderReporterSettings {
        if (reportsMax < 1 || reportsMax > Limits.LEADER_REPORTS_MAX) {
            throw new IllegalArgumentException(
                    "reportsMax is " + reportsMax + "; allowed: 1 to " + Limits.LEADER_REPORTS_MAX);
        }
        if (interval.toMillis() < 1 || resendTimeout.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "interval is " + interval + " and patience " + resendTimeout + "; allowed: 1 ms or more");
        }
    }
}
