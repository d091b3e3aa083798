package io.flotilla.suite.membership;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.history.SendStatistics;
import io.flotilla.chaos.run.ChaosRun;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.suite.scenario.LosslessScenario;
import io.flotilla.suite.scenario.ProgressLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Runs one {@link MembershipChange} on a new cluster. */
final class MembershipScenario extends LosslessScenario {
    private static final int SEGMENT_BYTES = 1 << 20;
    private static final int REPLICAS = 3;

    private final MembershipChange membershipChange;
    private final long seed;
    private final Duration outage;
    private final ProgressLog progressLog;

    MembershipScenario(MembershipChange membershipChange, long seed, Duration outage, ProgressLog progressLog) {
        this.membershipChange = membershipChange;
        this.seed = seed;
        this.outage = outage;
        this.progressLog = progressLog;
    }

    @Override
    public LocalBackend open(LocalSettings usual) throws IOException {
        String replacementMillis =
                Long.toString(membershipChange.replacementDelay().toMillis());
        Map<String, String> overrides = Map.of(
                "broker.heartbeat.interval.ms", "500",
                "broker.session.timeout.ms", "3000",
                "dead.broker.replacement.delay.ms", replacementMillis,
                "leader.return.delay.ms", "2000");
        var settings = new LocalSettings(
                membershipChange.brokers(), usual.directory(), usual.heapMib(), overrides, usual.jvmFlags());
        return LocalBackend.open(settings.enabling(usual.enabled()), membershipChange.startedAtFirst());
    }

    @Override
    public List<Topic> topics() {
        Map<String, String> settings = Map.of("segment.bytes", Integer.toString(SEGMENT_BYTES));
        return List.of(new Topic(Operator.TOPIC, Operator.PARTITIONS, REPLICAS, settings));
    }

    @Override
    protected boolean movesReplicas() {
        return true;
    }

    /**
     * Records the whole change as one custom fault, because it selects brokers by id and the standard faults select
     * them only by role.
     */
    @Override
    protected void run(ScenarioContext context, ProcessCluster cluster) throws IOException {
        var operator = new Operator(cluster, context, new SplittableRandom(seed), outage, progressLog);
        operator.awaitService();
        context.during(membershipChange.name(), context.backend().nodes(), () -> {
            membershipChange.run(operator);
            return "every step of the scenario has shown its effect";
        });
        operator.awaitService();
    }

    @Override
    public List<String> verify(LocalBackend backend) throws IOException {
        List<String> problems = new ArrayList<>(super.verify(backend));
        Path history = backend.site().directory().resolve(ChaosRun.HISTORY);
        long failed = SendStatistics.of(history).unacknowledged();
        if (failed > 0 && !membershipChange.toleratesFailures()) {
            problems.add(failed + " writes were not acknowledged");
        }
        return problems;
    }
}
