package io.flotilla.chaos.run;

import io.flotilla.chaos.backend.Backend;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import java.time.Duration;
import java.util.List;

/** The scenario that follows the plan of a run's settings, under the workloads that they name. */
public final class PlannedScenario implements ChaosScenario {
    private static final Duration WARM_UP_TIMEOUT = Duration.ofMinutes(1);

    private final RunSettings settings;
    private final Backend backend;
    private final Topics topics;
    private final long warmUpRecords;

    /** @param warmUpRecords the plan starts when so many records have been acknowledged */
    public PlannedScenario(RunSettings settings, Backend backend, long warmUpRecords) {
        this.warmUpRecords = warmUpRecords;
        this.settings = settings;
        this.backend = backend;
        this.topics =
                Topics.of(settings.workload().partitions(), backend.nodes().size());
    }

    @Override
    public List<Topic> topics() {
        return topics.usedBy(settings.workloads());
    }

    @Override
    public List<Workload> start(WorkloadContext context) {
        return new WorkloadLauncher(context, topics, settings.workloads(), backend).start();
    }

    @Override
    public void run(ScenarioContext scenarioContext) {
        scenarioContext.awaitAcknowledged(warmUpRecords, WARM_UP_TIMEOUT);
        scenarioContext.runPlan(settings.plan());
    }
}
