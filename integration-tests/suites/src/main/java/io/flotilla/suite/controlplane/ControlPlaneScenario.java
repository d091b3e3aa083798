package io.flotilla.suite.controlplane;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.RoleResolver;
import io.flotilla.chaos.fault.Target;
import io.flotilla.chaos.plan.PlannedFault;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.AdminWorkload;
import io.flotilla.chaos.workload.AppendWorkload;
import io.flotilla.chaos.workload.ClientThreads.Step;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import io.flotilla.chaos.workload.WorkloadSettings;
import io.flotilla.client.NewTopic;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.metadata.replica.MetadataReplica;
import io.flotilla.suite.scenario.ProgressLog;
import io.flotilla.suite.scenario.SuiteScenario;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Creates and deletes topics while brokers are alternately stopped and killed; half of the victims are the metadata
 * leader. Half of the calls use names that all clients share, for the linearizability check, and half use names that
 * one client owns. The caller closes the scenario.
 */
final class ControlPlaneScenario implements SuiteScenario, AutoCloseable {
    private static final Topic TOPIC = new Topic("control-plane", 6, 3, Map.of());
    private static final int WORKERS_MAX = 64;
    private static final int NAMES_EACH = 3;
    /** With two replicas on three brokers, a topic can be created during a long broker outage. */
    private static final int REPLICAS_MAX = 2;
    /** A restart is graceful or a kill, and hits the leader or a follower. */
    private static final int KINDS = 4;

    private static final int DRAWS_MAX = 100;
    /** After this many records the history contains the initial leaders, which a kill must change. */
    private static final int RECORDS_BEFORE = 50;

    private final int workers;
    private final int restarts;
    private final int callsPerHalf;
    private final int firstKind;
    private final CallPermits callPermits;
    private final SplittableRandom random;
    private final ProgressLog progressLog;
    private final AtomicInteger namesMade = new AtomicInteger();
    private final List<TopicNameModel> names = new CopyOnWriteArrayList<>();
    private final List<Integer> restarted = new ArrayList<>();
    private @Nullable ProcessCluster cluster;
    private @Nullable RaftLogArchiver logs;
    private Optional<MetadataChecker.Statistics> figures = Optional.empty();
    private String clusterId = "";
    private long unknownShared;
    private int ofLeader;

    /**
     * @param calls the total number of calls, at least 1
     * @param workers the number of concurrent callers, 1 to 64
     * @param restarts the number of broker restarts, 0 or more
     * @param seed determines the calls and the first kind of restart
     */
    ControlPlaneScenario(int calls, int workers, int restarts, long seed) {
        if (calls < 1 || workers < 1 || workers > WORKERS_MAX || restarts < 0) {
            throw new IllegalArgumentException("calls " + calls + ", workers " + workers + ", restarts " + restarts
                    + ": give 1 call or more, 1 to " + WORKERS_MAX + " workers, and 0 restarts or more");
        }
        this.workers = workers;
        this.restarts = restarts;
        this.callsPerHalf = Math.max(1, calls / (2 * restarts + 1));
        this.firstKind = Math.floorMod(seed, KINDS);
        this.callPermits = new CallPermits(calls);
        this.random = new SplittableRandom(seed);
        this.progressLog = new ProgressLog("seed " + seed);
    }

    @Override
    public LocalBackend open(LocalSettings usual) throws IOException {
        LocalBackend backend = LocalBackend.open(usual.enabling(Set.of(FaultId.KILL, FaultId.TERMINATE)));
        try {
            cluster = backend.cluster();
            clusterId = cluster.client().admin().describeCluster().clusterId();
            logs = RaftLogArchiver.start(
                    MetadataReplica.groupIdOf(clusterId), usual.directory().resolve("kept-logs"), dataOf(backend));
            return backend;
        } catch (IOException | RuntimeException failure) {
            backend.close();
            throw failure;
        }
    }

    private static List<Path> dataOf(LocalBackend backend) {
        return backend.nodes().stream().map(backend.cluster()::dataDirectory).toList();
    }

    @Override
    public List<Topic> topics() {
        return List.of(TOPIC);
    }

    /** A light load is enough to show that the partitions keep working. */
    @Override
    public WorkloadSettings workloadSettings(long seed) {
        Duration second = Duration.ofSeconds(1);
        return new WorkloadSettings(
                seed, 1, 100, 1, 10, 256, 1, second, second, Duration.ofSeconds(30), Duration.ofMinutes(1));
    }

    @Override
    public List<Workload> start(WorkloadContext workloadContext) {
        return List.of(
                AppendWorkload.idempotent(workloadContext, TOPIC, 1),
                AdminWorkload.start(workloadContext, REPLICAS_MAX, workers, this::mixWithOwnedNames));
    }

    /**
     * Mixes calls on owned names into a worker's calls. A name whose state is unknown is replaced, because its last
     * call may still take effect.
     */
    private Step mixWithOwnedNames(Step sharedCall) {
        SplittableRandom dice = random.split();
        Map<Integer, TopicNameModel> inUse = new TreeMap<>();
        Step ownedCall = () -> {
            int slot = dice.nextInt(NAMES_EACH);
            TopicNameModel name = inUse.computeIfAbsent(slot, free -> anotherName(1 + dice.nextInt(REPLICAS_MAX)));
            name.execute(name.next(dice));
            if (name.unsure()) {
                inUse.remove(slot);
            }
        };
        return () -> callPermits.runWithPermit(() -> (dice.nextBoolean() ? sharedCall : ownedCall).run());
    }

    private TopicNameModel anotherName(int replicas) {
        NewTopic topic = NewTopic.of("owned-" + namesMade.incrementAndGet(), 1, replicas);
        TopicNameModel name =
                new TopicNameModel(Objects.requireNonNull(cluster).client().admin(), topic);
        names.add(name);
        return name;
    }

    /** Takes each broker down with calls in flight. More calls are made while it is down and while it restarts. */
    @Override
    public void run(ScenarioContext context) {
        RoleResolver roleResolver = ((LocalBackend) context.backend()).site().roles();
        context.awaitAcknowledged(RECORDS_BEFORE, Duration.ofMinutes(1));
        for (int kind = firstKind; kind < firstKind + restarts; kind++) {
            FaultId how = kind % 2 == 0 ? FaultId.KILL : FaultId.TERMINATE;
            boolean leader = kind % KINDS < 2;
            Target target = Target.of(leader ? Target.Role.CONTROLLER : Target.Role.ANY);
            long seed = leader
                    ? 0
                    : seedOfFollower(roleResolver, target, context.backend().nodes());
            callPermits.releaseAndAwaitHalf(callsPerHalf);
            context.hold(new PlannedFault(new FaultSpec(how, target, new TreeMap<>()), seed, 0, 0), victims -> {
                restarted.addAll(victims);
                progressLog.print(how + (leader ? " of the leader " : " of a follower ") + victims + ", "
                        + callPermits.ended() + " calls have ended");
                callPermits.releaseAndAwaitHalf(callsPerHalf);
            });
            ofLeader += leader ? 1 : 0;
        }
        callPermits.finish();
        unknownShared = context.workloadContext().recorder().count("admin call info");
    }

    /** Returns a seed with which the target resolves to the follower that has been restarted least often. */
    private long seedOfFollower(RoleResolver roleResolver, Target any, List<Integer> brokers) {
        int leader = roleResolver.metadataLeader();
        int follower = brokers.stream()
                .filter(id -> id != leader)
                .min(Comparator.comparingInt(id -> Collections.frequency(restarted, id)))
                .orElseThrow();
        return random.longs(DRAWS_MAX)
                .filter(seed -> roleResolver.resolve(any, seed).contains(follower))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("broker " + follower + " does not run; see its log"));
    }

    @Override
    public List<String> verify(LocalBackend backend) {
        try {
            MetadataChecker metadataChecker = MetadataChecker.of(
                    clusterId,
                    Objects.requireNonNull(logs).finish(),
                    dataOf(backend),
                    names,
                    name -> name.equals(TOPIC.name()) || name.startsWith(AdminWorkload.PREFIX));
            figures = Optional.of(metadataChecker.statistics());
            progressLog.print(
                    "commands in the log: " + metadataChecker.statistics().commands());
            return metadataChecker.problems();
        } catch (IOException | IllegalStateException broken) {
            return List.of("the log of the metadata cannot be replayed: " + broken.getMessage());
        }
    }

    /** Returns the metadata checker's statistics, or empty if it did not finish. */
    Optional<MetadataChecker.Statistics> figures() {
        return figures;
    }

    /** Counts the calls whose outcome is unknown to the client. */
    long unknown() {
        return unknownShared + names.stream().filter(TopicNameModel::unknown).count();
    }

    /** Formats the statistics for the verdict line. */
    String details() {
        String calls = String.format(
                Locale.ROOT,
                "calls=%d unknown=%d longest_call=%.3fs restarts=%d of_leader=%d",
                callPermits.ended(),
                unknown(),
                callPermits.longest().toMillis() / 1e3,
                restarted.size(),
                ofLeader);
        return calls
                + figures.map(found -> " terms=" + found.terms() + " entries=" + found.entries() + " snapshots="
                                + found.snapshots() + " topics_made=" + found.topicsMade() + " topics_left="
                                + found.topics() + " unsure_names=" + found.unsure())
                        .orElse("");
    }

    @Override
    public void close() {
        if (logs != null) {
            logs.close();
        }
    }
}
