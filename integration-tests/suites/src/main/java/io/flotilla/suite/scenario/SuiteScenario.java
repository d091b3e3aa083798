package io.flotilla.suite.scenario;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.port.ClientKind;
import io.flotilla.chaos.run.ChaosScenario;
import io.flotilla.chaos.run.RunSettings;
import io.flotilla.chaos.workload.AppendWorkload;
import io.flotilla.chaos.workload.ReadWorkload;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import io.flotilla.chaos.workload.WorkloadSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One run of a suite: a chaos scenario together with the cluster that it needs. The defaults suit a machine with two
 * cores.
 */
public interface SuiteScenario extends ChaosScenario {
    /**
     * Starts the cluster. The runner closes it.
     *
     * @param usual default settings: three brokers with no faults enabled. An implementation must keep the directory
     *     and the JVM flags.
     */
    LocalBackend open(LocalSettings usual) throws IOException;

    /**
     * Returns the client load. By default two producers send a total of 200 records per second, of up to 16 KiB each.
     */
    default WorkloadSettings workloadSettings(long seed) {
        Duration second = Duration.ofSeconds(1);
        return new WorkloadSettings(
                seed, 1, 200, 2, 20, 16 << 10, 1, second, second, Duration.ofSeconds(10), Duration.ofMinutes(1));
    }

    /** Starts idempotent producers and a reader of every partition. */
    @Override
    default List<Workload> start(WorkloadContext workloadContext) {
        List<Workload> started = new ArrayList<>();
        for (Topic topic : topics()) {
            started.add(AppendWorkload.idempotent(workloadContext, topic, 1.0 / topics().size()));
            started.add(ReadWorkload.tail(workloadContext, topic.partitionNames()));
        }
        return started;
    }

    /** Returns the settings of the run, given those that follow from the other methods. */
    default RunSettings runSettings(RunSettings usual) {
        return usual;
    }

    /** Returns which client library the workloads use. */
    default ClientKind client() {
        return ClientKind.FLOTILLA;
    }

    /** Returns whether all brokers are restarted before the final reads. */
    default boolean restartsAtEnd() {
        return false;
    }

    /** Returns the checker's settings. Runs are short, so few successful operations are required. */
    default CheckerSettings checkerSettings() {
        return CheckerSettings.defaults().withOkOperationsMin(200);
    }

    /**
     * Runs the scenario's own checks and returns the problems. It is called after the brokers have stopped and before
     * their disks are removed.
     */
    default List<String> verify(LocalBackend backend) throws IOException {
        return List.of();
    }
}
