package io.flotilla.chaos.run;

import io.flotilla.chaos.backend.Backend;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import java.util.List;

/** The scenario that follows the plan of a run's settings, under the workloads that they name. */
final class PlannedScenario implements ChaosScenario {
    private final RunSettings settings;
    private final Backend backend;
    private final Topics topics;

    PlannedScenario(RunSettings settings, Backend backend) {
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
        scenarioContext.runPlan(settings.plan());
    }
}
