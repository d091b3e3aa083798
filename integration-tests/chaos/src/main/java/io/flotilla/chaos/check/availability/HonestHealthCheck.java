package io.flotilla.chaos.check.availability;

import io.flotilla.chaos.check.core.Check;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Event.HealthChecked;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks that a health command reports a problem if a probe had waited for {@link Outage#LIMIT} when the command began,
 * and still waited when it ended (C25). A command that never finds the cluster healthy proves nothing.
 */
public final class HonestHealthCheck implements Check {
    /** The counter of the commands that ran during such an outage. */
    public static final String COUNTER = "health commands during outages";

    private final Outages outages;
    private final Violations violations;
    private final List<HealthChecked> reports = new ArrayList<>();
    private final Set<String> foundHealthy = new HashSet<>();

    /** @param outages must be ended before this check */
    public HonestHealthCheck(Outages outages, Violations violations) {
        this.outages = outages;
        this.violations = violations;
    }

    @Override
    public void accept(Event event) {
        if (event instanceof HealthChecked report) {
            reports.add(report);
            if (report.exitCode() == 0) {
                foundHealthy.add(report.command());
            }
        }
    }

    @Override
    public void end() {
        for (HealthChecked report : reports) {
            outages.all().stream()
                    .filter(outage ->
                            outage.within(0, report.startNanos()).exceedsLimit() && outage.toNanos() >= report.nanos())
                    .findFirst()
                    .ifPresent(outage -> check(report, outage));
        }
    }

    private void check(HealthChecked report, Outage outage) {
        violations.checked(CheckId.C25);
        if (report.exitCode() == 0) {
            violations.add(
                    CheckId.C25, report.nanos(), "`" + report.command() + "` found no problem although " + outage);
        } else if (!foundHealthy.contains(report.command())) {
            violations.unknown(CheckId.C25, "`" + report.command() + "` never found the cluster healthy");
        }
    }
}
