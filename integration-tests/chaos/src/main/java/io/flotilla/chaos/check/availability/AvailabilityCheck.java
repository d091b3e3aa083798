package io.flotilla.chaos.check.availability;

import io.flotilla.chaos.check.core.Check;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.FaultTimeline;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Event.Probed;
import java.util.List;

/**
 * Checks that no probe waits longer than {@link Outage#LIMIT} while at most one broker is broken (C24). After a fault
 * that breaks several brokers, the limit applies from its end. Runs with probes inject one fault at a time.
 */
public final class AvailabilityCheck implements Check {
    /** These faults name several brokers, but always leave a connected majority. */
    private static final List<FaultId> KEEPING_A_MAJORITY =
            List.of(FaultId.PARTIAL_PARTITION, FaultId.MEMBERSHIP, FaultId.ROLLING_RESTART, FaultId.TRANSFER_STORM);

    private final Outages outages;
    private final FaultTimeline faultTimeline;
    private final Violations violations;

    /** @param outages must be ended before this check */
    public AvailabilityCheck(Outages outages, FaultTimeline faultTimeline, Violations violations) {
        this.outages = outages;
        this.faultTimeline = faultTimeline;
        this.violations = violations;
    }

    /** Returns whether clients must be served during a fault. */
    public static boolean appliesTo(FaultTimeline.Interval fault) {
        return fault.armed().nodes().size() <= 1 || KEEPING_A_MAJORITY.stream().anyMatch(fault::is);
    }

    @Override
    public void accept(Event event) {
        if (event instanceof Probed) {
            violations.checked(CheckId.C24);
        }
    }

    @Override
    public void end() {
        long fromNanos = 0;
        for (FaultTimeline.Interval fault : faultTimeline.intervals()) {
            if (!appliesTo(fault)) {
                check(fromNanos, fault.armedNanos());
                fromNanos = fault.disarmedNanos();
            }
        }
        check(fromNanos, Long.MAX_VALUE);
    }

    private void check(long fromNanos, long toNanos) {
        outages.all().stream()
                .map(outage -> outage.within(fromNanos, toNanos))
                .filter(Outage::exceedsLimit)
                .forEach(outage ->
                        violations.add(CheckId.C24, outage.fromNanos() + Outage.LIMIT.toNanos(), outage.toString()));
    }
}
