package io.flotilla.suite.replication;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Target;
import io.flotilla.chaos.fault.Target.Role;
import io.flotilla.chaos.plan.PlannedFault;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import io.flotilla.chaos.workload.WorkloadSettings;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.suite.scenario.LosslessScenario;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Injects up to five faults into three brokers, in an order chosen by the seed. While one broker is down, the others must
 * take over and keep serving. Finally the clients stop and all brokers are killed, so that the final reads see what
 * survives a crash.
 */
final class ReplicationScenario extends LosslessScenario {
    /** Segments are small, so that they roll during a run. */
    private static final Topic TOPIC = new Topic("replication", 6, 3, Map.of("segment.bytes", "262144"));

    private static final Duration LEADERS_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SERVICE_TIMEOUT = Duration.ofMinutes(1);

    /** The number of acknowledgements that shows that the cluster is serving. */
    private static final int PROGRESS_RECORDS = 300;

    enum Disruption {
        KILL_LEADER,
        KILL_FOLLOWER,
        KILL_ALL,
        ROLLING_RESTART,
        PAUSE_LEADER
    }

    private final long seed;
    private final List<Disruption> selected;
    private List<Workload> clients = List.of();

    ReplicationScenario(long seed, List<Disruption> selected) {
        this.seed = seed;
        this.selected = selected;
    }

    @Override
    public LocalBackend open(LocalSettings usual) throws IOException {
        return LocalBackend.open(usual.enabling(Set.of(FaultId.KILL, FaultId.PAUSE)));
    }

    @Override
    public List<Topic> topics() {
        return List.of(TOPIC);
    }

    /**
     * Three producers send 300 records per second. With more, a starting broker would get too little CPU time on two
     * cores.
     */
    @Override
    public WorkloadSettings workloadSettings(long ofSeed) {
        return steady(ofSeed, 300, 3, 64 << 10);
    }

    @Override
    public List<Workload> start(WorkloadContext workloadContext) {
        clients = super.start(workloadContext);
        return clients;
    }

    @Override
    protected void run(ScenarioContext context, ProcessCluster cluster) throws IOException {
        List<Disruption> disruptions = new ArrayList<>(selected);
        Collections.shuffle(disruptions, new Random(seed));
        context.awaitAcknowledged(PROGRESS_RECORDS, SERVICE_TIMEOUT);
        for (Disruption disruption : disruptions) {
            System.out.println("  " + disruption + " begins, " + context.acknowledged() + " records acknowledged");
            switch (disruption) {
                case KILL_LEADER -> requireServiceDuring(context, cluster, fault(FaultId.KILL, Role.LEADER));
                case KILL_FOLLOWER -> requireServiceDuring(context, cluster, fault(FaultId.KILL, Role.FOLLOWER));
                case KILL_ALL -> context.inject(fault(FaultId.KILL, Role.ALL));
                case ROLLING_RESTART -> restartOneByOne(context, cluster);
                case PAUSE_LEADER -> requireServiceDuring(context, cluster, fault(FaultId.PAUSE, Role.LEADER));
            }
            cluster.brokerIds().forEach(cluster::awaitReady);
            context.awaitAcknowledged(PROGRESS_RECORDS, SERVICE_TIMEOUT);
        }
        clients.forEach(Workload::stop);
        context.inject(fault(FaultId.KILL, Role.ALL));
        cluster.brokerIds().forEach(cluster::awaitReady);
    }

    private PlannedFault fault(FaultId kind, Role role) {
        return new PlannedFault(new FaultSpec(kind, Target.of(role), new TreeMap<>()), seed, 0, 0);
    }

    private static void requireServiceDuring(ScenarioContext context, ProcessCluster cluster, PlannedFault fault) {
        context.hold(fault, victims -> {
            awaitLeaders(cluster);
            context.awaitAcknowledged(PROGRESS_RECORDS, SERVICE_TIMEOUT);
        });
    }

    /**
     * Performs a rolling restart like the harness's own, but requires leaders while each broker is down and service
     * after it returns.
     */
    private static void restartOneByOne(ScenarioContext context, ProcessCluster cluster) throws IOException {
        for (int id : cluster.brokerIds()) {
            context.during("restart", List.of(id), () -> {
                cluster.stop(id);
                awaitLeaders(cluster);
                cluster.start(id);
                return "shut down gracefully and restarted as process " + cluster.pid(id);
            });
            context.awaitAcknowledged(PROGRESS_RECORDS, SERVICE_TIMEOUT);
        }
    }

    /** Waits until the brokers that respond lead all partitions. */
    private static void awaitLeaders(ProcessCluster cluster) {
        cluster.leaders().await(TOPIC.name(), TOPIC.partitions(), LEADERS_TIMEOUT);
    }
}
