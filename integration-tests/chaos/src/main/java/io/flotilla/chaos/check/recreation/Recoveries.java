package io.flotilla.chaos.check.recreation;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.check.core.FaultTimeline;
import io.flotilla.chaos.check.core.HealthyPeriods;
import io.flotilla.chaos.check.core.Violations;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that each step of a recreation completes (C18). A step may take {@link CheckerSettings#recoveryMax} of a period
 * without faults, or of the time after the last fault.
 */
final class Recoveries {
    enum Step {
        CREATION("the topic was not created again"),
        IDEMPOTENT_SEND("the idempotent producer got no acknowledgment"),
        PLAIN_SEND("the producer without idempotence got no acknowledgment"),
        POLL("the consumer got no new record"),
        SCAN("the topic could not be read");

        private final String failure;

        Step(String failure) {
            this.failure = failure;
        }
    }

    private record Wait(Step step, long fromNanos, long toNanos) {}

    private final FaultTimeline faultTimeline;
    private final CheckerSettings settings;
    private final Violations violations;
    private final Map<Step, Long> pending = new EnumMap<>(Step.class);
    private final List<Wait> longWaits = new ArrayList<>();

    Recoveries(FaultTimeline faultTimeline, CheckerSettings settings, Violations violations) {
        this.faultTimeline = faultTimeline;
        this.settings = settings;
        this.violations = violations;
    }

    void begin(Step step, long nanos) {
        pending.putIfAbsent(step, nanos);
    }

    /** Completes a step if it is pending. The scan is due when the last client has recovered. */
    void complete(Step step, long nanos) {
        Long from = pending.remove(step);
        if (from == null) {
            return;
        }
        violations.checked(CheckId.C18);
        if (nanos - from > settings.recoveryMax().toNanos()) {
            longWaits.add(new Wait(step, from, nanos));
        }
        if (pending.isEmpty() && step != Step.CREATION && step != Step.SCAN) {
            begin(Step.SCAN, nanos);
        }
    }

    /** @param healedNanos when the last fault was over; {@link Long#MAX_VALUE} if the history ends earlier */
    void end(long healedNanos, long endNanos) {
        pending.forEach((step, from) -> longWaits.add(new Wait(step, from, endNanos)));
        HealthyPeriods healthy = HealthyPeriods.of(faultTimeline, settings, endNanos);
        for (Wait wait : longWaits) {
            long withoutFault = Math.max(
                    healthy.longestWithin(wait.fromNanos, wait.toNanos),
                    wait.toNanos - Math.max(wait.fromNanos, healedNanos));
            if (withoutFault > settings.recoveryMax().toNanos()) {
                violations.add(
                        CheckId.C18,
                        wait.toNanos,
                        String.format(
                                "recreated topic: %s from %.3f s to %.3f s, %.1f s of it without a fault",
                                wait.step.failure, wait.fromNanos / 1e9, wait.toNanos / 1e9, withoutFault / 1e9));
            }
        }
    }
}
