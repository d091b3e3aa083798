package io.flotilla.suite.groups;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Target;
import io.flotilla.chaos.fault.Target.Role;
import io.flotilla.chaos.history.HistoryReader;
import io.flotilla.chaos.history.SendStatistics;
import io.flotilla.chaos.plan.PlannedFault;
import io.flotilla.chaos.port.ClientKind;
import io.flotilla.chaos.run.ChaosRun;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.GroupWorkload;
import io.flotilla.chaos.workload.Recorder;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import io.flotilla.chaos.workload.WorkloadSettings;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.suite.scenario.LosslessScenario;
import io.flotilla.suite.scenario.ProgressLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Has a consumer group read continuously while its members or the brokers are restarted or killed. */
final class GroupsScenario extends LosslessScenario {
    private static final int BROKERS = 3;
    private static final int HEAP_MIB = 1024;

    /** Longer than the defaults, because the brokers and all members of the group share two cores. */
    private static final Map<String, String> ELECTIONS =
            Map.of("raft.election.timeout.min.ms", "3000", "raft.election.timeout.max.ms", "6000");

    private static final int MANY_PARTITIONS = 100;
    private static final String TOPIC = "shared-out";
    private static final int VALUE_BYTES_MAX = 64;
    /** The session timeout in runs that kill members. */
    private static final Duration SESSION_TIMEOUT_OF_KILLED = Duration.ofSeconds(6);

    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration BETWEEN_KILLS = Duration.ofSeconds(5);
    private static final int COORDINATOR_KILLS = 5;
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    private final GroupsSettings settings;
    private final Disturbance disturbance;
    private final ProgressLog progressLog;
    private @Nullable GroupWorkload group;
    private OwnershipChecker ownershipChecker;
    private int kills;

    GroupsScenario(GroupsSettings settings, Disturbance disturbance) {
        this.settings = settings;
        this.disturbance = disturbance;
        this.progressLog = new ProgressLog(disturbance.toString());
        this.ownershipChecker = new OwnershipChecker(Long.MAX_VALUE, settings.gapMax());
    }

    @Override
    public LocalBackend open(LocalSettings usual) throws IOException {
        Map<String, String> overrides = settings.partitions() > MANY_PARTITIONS ? ELECTIONS : Map.of();
        var brokers = new LocalSettings(BROKERS, usual.directory(), HEAP_MIB, overrides, usual.jvmFlags());
        return LocalBackend.open(brokers.enabling(Set.of(FaultId.KILL)).awaiting(TIMEOUT));
    }

    @Override
    public ClientKind client() {
        return settings.client();
    }

    @Override
    public WorkloadSettings workloadSettings(long seed) {
        // An even seed makes Kafka's consumers use the classic protocol, for which the gap limit is set.
        return new WorkloadSettings(
                2 * seed,
                settings.partitions(),
                settings.recordsPerSecond(),
                1,
                1,
                VALUE_BYTES_MAX,
                settings.members(),
                BETWEEN_KILLS,
                BETWEEN_KILLS,
                CALL_TIMEOUT,
                TIMEOUT);
    }

    @Override
    public List<Topic> topics() {
        return List.of(new Topic(TOPIC, settings.partitions(), BROKERS, Map.of()));
    }

    @Override
    protected boolean fillsEveryPartition() {
        return false;
    }

    /**
     * Requires no minimum number of operations, because the options may select a small run. All of its records must be
     * read.
     */
    @Override
    public CheckerSettings checkerSettings() {
        return CheckerSettings.defaults().withOkOperationsMin(1);
    }

    @Override
    public List<Workload> start(WorkloadContext workloadContext) {
        Duration session = disturbance == Disturbance.KILLS ? SESSION_TIMEOUT_OF_KILLED : SESSION_TIMEOUT;
        group = GroupWorkload.directed(workloadContext, topics().get(0), session);
        return List.of(group);
    }

    @Override
    protected void run(ScenarioContext context, ProcessCluster cluster) throws IOException {
        Recorder recorder = context.workloadContext().recorder();
        awaitAllAssigned();
        ownershipChecker = new OwnershipChecker(recorder.nanos(), settings.gapMax());
        progressLog.print(settings.members() + " members share " + settings.partitions() + " partitions");
        switch (disturbance) {
            case RESTARTS -> context.during("restarts of members", List.of(), this::restartMembers);
            case BROKER_RESTARTS -> restartBrokers(context, cluster);
            case COORDINATOR_KILLS -> killCoordinators(context, cluster);
            case KILLS -> killAtRandom(context);
        }
        awaitAllAssigned();
        group().stopWriting();
        Awaiting.until(
                TIMEOUT,
                "all " + context.acknowledged() + " records to be processed",
                () -> group().progress() >= context.acknowledged(),
                () -> group().progress() + " are");
        if (recorder.count("group out of range") > 0) {
            context.remark("a member was out of range, though nothing is ever deleted here");
        }
    }

    private String restartMembers() {
        for (int member = 0; member < settings.members(); member++) {
            group().restartOldest();
            awaitAllAssigned();
        }
        progressLog.print("every member was restarted");
        return "all partitions were assigned after each";
    }

    private void restartBrokers(ScenarioContext context, ProcessCluster cluster) throws IOException {
        for (int broker : cluster.brokerIds()) {
            context.during("restart", List.of(broker), () -> {
                cluster.stop(broker);
                cluster.start(broker);
                cluster.leaders().await(TOPIC, settings.partitions(), TIMEOUT);
                return "its process is " + cluster.pid(broker) + " now";
            });
            progressLog.print("restarted broker " + broker);
        }
    }

    private void killCoordinators(ScenarioContext context, ProcessCluster cluster) {
        while (kills < COORDINATOR_KILLS) {
            killBroker(context, Role.COORDINATOR, settings.seed());
            cluster.leaders().await(TOPIC, settings.partitions(), TIMEOUT);
            context.runFor(BETWEEN_KILLS);
        }
    }

    private void killAtRandom(ScenarioContext context) {
        SplittableRandom random = new SplittableRandom(settings.seed());
        long endNanos = System.nanoTime() + settings.kills().toNanos();
        while (System.nanoTime() - endNanos < 0) {
            context.runFor(Duration.ofNanos((long) (BETWEEN_KILLS.toNanos() * (0.5 + random.nextDouble()))));
            switch (random.nextInt(4)) {
                case 0, 1 -> {
                    group().killOne();
                    kills++;
                    progressLog.print("killed a member");
                }
                case 2 -> killBroker(context, Role.ANY, random.nextLong());
                default -> killBroker(context, Role.COORDINATOR, random.nextLong());
            }
        }
    }

    private void killBroker(ScenarioContext context, Role role, long seed) {
        context.inject(new PlannedFault(new FaultSpec(FaultId.KILL, Target.of(role), new TreeMap<>()), seed, 0, 0));
        kills++;
        progressLog.print(role == Role.ANY ? "killed a broker" : "killed the coordinator");
    }

    private void awaitAllAssigned() {
        Awaiting.until(
                TIMEOUT,
                "all " + settings.partitions() + " partitions to be read",
                () -> group().heldCount() == settings.partitions(),
                () -> group().heldCount() + " are");
    }

    private GroupWorkload group() {
        return Objects.requireNonNull(group);
    }

    @Override
    public List<String> verify(LocalBackend backend) throws IOException {
        Path history = backend.site().directory().resolve(ChaosRun.HISTORY);
        HistoryReader.read(history, ownershipChecker);
        List<String> problems = new ArrayList<>(ownershipChecker.problems());
        long failed = SendStatistics.of(history).unacknowledged();
        if (failed > 0) {
            problems.add(failed + " writes were not acknowledged");
        }
        problems.addAll(super.verify(backend));
        return problems;
    }

    /** Formats the group's statistics after the run. */
    String figures() {
        return ownershipChecker.counts() + " kills=" + kills + " " + ownershipChecker.gaps();
    }
}
