package io.flotilla.suite.powerloss;

import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Target;
import io.flotilla.chaos.fault.Target.Role;
import io.flotilla.chaos.plan.PlannedFault;
import io.flotilla.chaos.plan.Trigger;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.WorkloadSettings;
import io.flotilla.cluster.ProcessCluster;
import java.util.TreeMap;

/**
 * Cuts the power of one, two or all three brokers at once, immediately after an acknowledgement. In half of the trials
 * a single victim is the busiest leader. The others must keep serving without a single victim.
 */
final class AcknowledgedWriteScenario extends PowerCutScenario {
    /** The number of acknowledgements that shows that the cluster is serving. */
    private static final int PROGRESS_RECORDS = 100;

    AcknowledgedWriteScenario(Round round) {
        super(round);
    }

    @Override
    public WorkloadSettings workloadSettings(long seed) {
        return steady(seed, 300, 3, 16 << 10);
    }

    @Override
    void trial(ScenarioContext context, ProcessCluster cluster, int number) {
        int count = 1 + number % BROKERS;
        Target target = new Target(count == 1 && random.nextBoolean() ? Role.LEADER : Role.ANY, count);
        FaultSpec loss = new FaultSpec(FaultId.POWER_LOSS, target, new TreeMap<>());
        try (Clients clients = startOnNewTopic(context, cluster)) {
            progress.print("trial " + number + " writes to " + clients.topic().name());
            context.awaitAcknowledged(PROGRESS_RECORDS + random.nextLong(PROGRESS_RECORDS), TIMEOUT);
            context.hold(new PlannedFault(loss, random.nextLong(), 0, 0, Trigger.ACK), victims -> {
                progress.print(
                        "power cut for brokers " + victims + ", " + context.acknowledged() + " records acknowledged");
                if (count == 1) {
                    context.awaitAcknowledged(PROGRESS_RECORDS, TIMEOUT);
                }
            });
            cluster.brokerIds().forEach(cluster::awaitReady);
            progress.print("they are ready again");
            context.awaitAcknowledged(PROGRESS_RECORDS, TIMEOUT);
        }
    }
}
