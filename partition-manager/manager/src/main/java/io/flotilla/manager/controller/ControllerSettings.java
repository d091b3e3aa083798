package io.flotilla.manager.controller;

import io.flotilla.metadata.Limits;
import java.time.Duration;

/**
 * The settings of the {@link Controller}.
 *
 * @param interval how often it runs when no new image arrives; more than 0
 * @param sessionTimeout a broker without a heartbeat for this long is fenced, and gets no new replicas and no
 *     leaderships; more than {@code interval}
 * @param replacementDelay the replicas of a broker that has been fenced for this long are recreated on other brokers;
 *     zero for never
 * @param movesMax concurrent partition moves, 1 to {@link Limits#TARGETS_MAX}; each copies a partition over the network
 *     and to disk
 * @param retryDelay the backoff after a failed command
 */
public record ControllerSettings(
        Duration interval, Duration sessionTimeout, Duration replacementDelay, int movesMax, Duration retryDelay) {
    public static final ControllerSettings DEFAULT = new ControllerSettings(
            Duration.ofSeconds(1), Duration.ofSeconds(9), Duration.ofMinutes(30), 8, Duration.ofSeconds(1));

    public ControllerSettings {
        if (interval.toMillis() < 1 || sessionTimeout.compareTo(interval) <= 0) {
            throw new IllegalArgumentException("interval is " + interval + " and sessionTimeout " + sessionTimeout
                    + "; allowed: 1 ms or more, and more than the interval");
        }
        if (replacementDelay.isNegative() || retryDelay.isNegative()) {
            throw new IllegalArgumentException("replacementDelay is " + replacementDelay + " and retryDelay "
                    + retryDelay + "; allowed: 0 or more");
        }
        if (movesMax < 1 || movesMax > Limits.TARGETS_MAX) {
            throw new IllegalArgumentException("movesMax is " + movesMax + "; allowed: 1 to " + Limits.TARGETS_MAX);
        }
    }
}
