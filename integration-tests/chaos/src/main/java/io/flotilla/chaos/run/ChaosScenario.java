package io.flotilla.chaos.run;

import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import java.io.IOException;
import java.util.List;

/** Defines the topics and workloads of a run, and the faults that are injected while they run. */
public interface ChaosScenario {
    /** Returns the topics under test; the run creates them, and reads them to their ends when all is over. */
    List<Topic> topics();

    /** Starts the clients of these topics; the run stops and closes them. */
    List<Workload> start(WorkloadContext context);

    /** Injects faults while the clients work, and returns when the cluster is healed. */
    void run(ScenarioContext scenarioContext) throws IOException;
}
