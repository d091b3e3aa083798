package io.flotilla.chaos.check.log;

import io.flotilla.chaos.check.core.Check;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.check.core.FaultTimeline;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Event.LeaderSeen;
import io.flotilla.chaos.history.Event.MetricRead;
import io.flotilla.chaos.history.Event.NodeExited;
import io.flotilla.chaos.history.PartitionName;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks the high watermark metric (C10). It must never exceed the end of the final log. On the leader, while no fault
 * is active, it must cover what was committed at the earliest time at which it can have been sampled.
 */
public final class MetricCheck implements Check {
    private static final String METRIC = "high_watermark";

    private final PartitionHistories partitionHistories;
    private final FaultTimeline faultTimeline;
    private final long lagNanos;
    private final Violations violations;
    private final Map<PartitionName, LeaderSeen> leaders = new HashMap<>();
    private final Map<PartitionName, MetricRead> highest = new HashMap<>();

    public MetricCheck(
            PartitionHistories partitionHistories,
            FaultTimeline faultTimeline,
            CheckerSettings settings,
            Violations violations) {
        this.partitionHistories = partitionHistories;
        this.faultTimeline = faultTimeline;
        this.lagNanos = settings.metricLag().toNanos();
        this.violations = violations;
    }

    @Override
    public void accept(Event event) {
        if (event instanceof LeaderSeen seen) {
            LeaderSeen before = leaders.get(seen.partition());
            if (before == null || seen.term() > before.term()) {
                leaders.put(seen.partition(), seen);
            }
        } else if (event instanceof NodeExited exited) {
            // After a restart the broker leads nothing, and learns what is committed only from a leader.
            leaders.values().removeIf(leader -> leader.node() == exited.node());
        } else if (event instanceof MetricRead read && read.metric().contains(METRIC)) {
            metric(read);
        }
    }

    private void metric(MetricRead read) {
        violations.checked(CheckId.C10);
        MetricRead before = highest.get(read.partition());
        if (before == null || read.value() > before.value()) {
            highest.put(read.partition(), read);
        }
        LeaderSeen leader = leaders.get(read.partition());
        long taken = read.startNanos() - lagNanos;
        if (leader == null || leader.node() != read.node() || leader.nanos() > taken || faultTimeline.isActive()) {
            return;
        }
        long committed = partitionHistories.of(read.partition()).committed.before(taken);
        if (committed != LowerBoundHistory.FORGOTTEN && read.value() <= committed) {
            violations.add(
                    CheckId.C10,
                    read.nanos(),
                    read.partition(),
                    committed,
                    0,
                    "node " + read.node() + ", the leader, says " + read.metric() + " " + read.value()
                            + ", but offset " + committed + " was committed " + lagNanos / 1_000_000_000
                            + " s before it was asked");
        }
    }

    @Override
    public void end() {
        highest.forEach((name, read) -> {
            FinalLogs.FinalLog log = partitionHistories.of(name).finalLogs.leader();
            if (log != null && log.isComplete() && read.value() > log.end()) {
                violations.add(
                        CheckId.C10,
                        read.nanos(),
                        name,
                        -1,
                        0,
                        "node " + read.node() + " said " + read.metric() + " " + read.value()
                                + ", but the final log ends at " + log.end());
            }
        });
    }
}
