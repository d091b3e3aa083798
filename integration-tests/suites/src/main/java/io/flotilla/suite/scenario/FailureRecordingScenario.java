package io.flotilla.suite.scenario;

import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.run.ChaosScenario;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import io.flotilla.protocol.error.LogException;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps a scenario and turns its failure into a remark, so that the final reads still run and the history up to the
 * failure is checked.
 */
record FailureRecordingScenario(ChaosScenario delegate) implements ChaosScenario {
    private static final Logger LOG = LoggerFactory.getLogger(FailureRecordingScenario.class);

    @Override
    public List<Topic> topics() {
        return delegate.topics();
    }

    @Override
    public List<Workload> start(WorkloadContext workloadContext) {
        return delegate.start(workloadContext);
    }

    @Override
    public void run(ScenarioContext context) throws IOException {
        try {
            delegate.run(context);
        } catch (FaultException | IllegalStateException | LogException failure) {
            LOG.warn("the scenario failed", failure);
            System.out.println("the scenario failed; the last reads follow, which may take minutes");
            context.remark("the scenario failed: " + failure.getMessage());
        }
    }
}
