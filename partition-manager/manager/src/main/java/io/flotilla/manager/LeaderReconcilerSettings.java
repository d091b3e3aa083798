package io.flotilla.manager;

import java.time.Duration;

/**
 * The settings of a {@link LeaderReconciler}.
 *
 * @param interval how often leaderships and reassignments are checked when no new image arrives; more than 0
 * @param changesMax concurrent membership changes and leadership transfers, 1 or more
 * @param transfersMax concurrent leadership transfers among them, 1 to {@code changesMax}. A partition is unavailable
 *     during its transfer, and concurrent transfers wait for each other's syncs of votes and first entries, so more
 *     concurrency makes each longer and the total hardly shorter. It does not apply to a broker that may not lead
 * @param returnDelay how long a preferred leader must have been able to lead before it gets its leadership back, so
 *     that a flapping broker does not get all its leaderships at each start
 * @param retryDelay the backoff after a failed change
 */
public record LeaderReconcilerSettings(
        Duration interval, int changesMax, int transfersMax, Duration returnDelay, Duration retryDelay) {
    public static final LeaderReconcilerSettings DEFAULT =
            new LeaderReconcilerSettings(Duration.ofSeconds(1), 4, 1, Duration.ofSeconds(5), Duration.ofSeconds(2));

    public LeaderReconcilerSettings {
        if (changesMax < 1) {
            throw new IllegalArgumentException("changesMax is " + changesMax + "; allowed: 1 or more");
        }
        if (transfersMax < 1 || transfersMax > changesMax) {
            throw new IllegalArgumentException(
                    "handOversMax is " + transfersMax + "; allowed: 1 to changesMax, which is " + changesMax);
        }
        if (interval.toMillis() < 1 || returnDelay.isNegative() || retryDelay.isNegative()) {
            throw new IllegalArgumentException("interval is " + interval + ", returnDelay " + returnDelay
                    + ", retryDelay " + retryDelay + "; allowed: 1 ms or more, and 0 or more");
        }
    }
}
