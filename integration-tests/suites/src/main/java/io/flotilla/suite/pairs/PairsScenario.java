package io.flotilla.suite.pairs;

import io.flotilla.chaos.backend.disk.DiskEnvironment;
import io.flotilla.chaos.backend.disk.Disks;
import io.flotilla.chaos.backend.disk.LoopDisk;
import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.AppendWorkload;
import io.flotilla.chaos.workload.BulkProducer;
import io.flotilla.chaos.workload.ReadWorkload;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import io.flotilla.chaos.workload.WorkloadSettings;
import io.flotilla.client.TopicDescription;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.suite.scenario.LosslessScenario;
import io.flotilla.suite.scenario.ProgressLog;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Runs the events of a schedule on a new cluster and then injects one fault. Afterward no broker may report damaged
 * files, and every partition must have all its replicas open, accept a write and serve its acknowledged records.
 */
final class PairsScenario extends LosslessScenario {
    static final String TOPIC = "pairs";

    private static final int REPLICAS = 3;
    private static final int WRITES_AFTER_FAULT = 100;

    /**
     * The topic that is written continuously. The controller balances preferred leaders using the topic whose name
     * sorts first. That must be this one, or the controller would undo the schedule's elections.
     */
    private static final Topic BACKGROUND = new Topic("background", 12, REPLICAS, Map.of());

    /** Long enough for replicas to be paused and for elections to occur while the disks are full. */
    private static final Duration FULL_DISK_TIME = Duration.ofSeconds(5);

    private static final Map<String, String> BROKER_SETTINGS = Map.of(
            "disk.reserve.bytes",
            "67108864",
            "leader.return.delay.ms",
            "500",
            "log.cleaner.backoff.ms",
            "200",
            "shutdown.timeout.ms",
            "0");

    private final PairFault fault;
    private final List<Schedule.Step> steps;
    private final long seed;
    private final Disks disks;
    private final Topic topic;
    private final ProgressLog progressLog;

    PairsScenario(PairFault fault, List<Schedule.Step> steps, LoopDisk.Kind fileSystem, long seed) {
        this.fault = fault;
        this.steps = List.copyOf(steps);
        this.seed = seed;
        this.disks = new Disks(fileSystem);
        this.topic = new Topic(
                TOPIC,
                Schedule.partitionCount(steps, TOPIC),
                REPLICAS,
                Map.of("segment.bytes", Integer.toString(EventDriver.SEGMENT_BYTES)));
        this.progressLog = new ProgressLog(fault.toString());
    }

    @Override
    public LocalBackend open(LocalSettings usual) throws IOException {
        return LocalBackend.open(
                usual.with(BROKER_SETTINGS).enabling(Set.of(fault.id())),
                journal -> new DiskEnvironment(disks, usual.directory(), journal));
    }

    @Override
    public List<Topic> topics() {
        return List.of(topic, BACKGROUND);
    }

    @Override
    public WorkloadSettings workloadSettings(long trafficSeed) {
        return steady(trafficSeed, 100, 1, 4 << 10);
    }

    /**
     * Only one topic is written all the time. A partition that is idle until its event leaves its unsynced files in the page
     * cache for the kernel's full writeback delay.
     */
    @Override
    public List<Workload> start(WorkloadContext workloadContext) {
        return List.of(
                AppendWorkload.idempotent(workloadContext, BACKGROUND, 1),
                ReadWorkload.tail(workloadContext, BACKGROUND.partitionNames()));
    }

    @Override
    protected boolean movesReplicas() {
        return true;
    }

    @Override
    protected void run(ScenarioContext context, ProcessCluster cluster) {
        CompactedTopic compacted =
                CompactedTopic.create(cluster.client(), Schedule.partitionCount(steps, CompactedTopic.NAME), REPLICAS);
        ClusterProbe probe =
                new ClusterProbe(((LocalBackend) context.backend()).site(), List.of(TOPIC, CompactedTopic.NAME));
        EventDriver driver = new EventDriver(context.workloadContext(), cluster, probe, compacted);
        driver.prepare(steps);
        progressLog.print(steps.size() + " events begin");
        Map<Schedule.Step, Long> observedNanos = driver.run(steps);

        long faultNanos = System.nanoTime();
        context.hold(fault.planned(seed), victims -> {
            progressLog.print("fault injected on " + FaultContext.names(victims));
            printDelays(observedNanos, faultNanos);
            if (fault.id() == FaultId.FULL_DISK) {
                context.runFor(FULL_DISK_TIME);
            }
        });

        awaitAllReplicas(cluster, probe);
        progressLog.print("all replicas are open");
        topic.partitionNames().forEach(place -> BulkProducer.append(context.workloadContext(), place, 1));
        compacted.verify(TIMEOUT);
        context.awaitAcknowledged(WRITES_AFTER_FAULT, TIMEOUT);
        progressLog.print("all partitions accept writes");
        // The checker expects as many replicas as the topic was created with.
        topic.partitionNames().forEach(driver::addMissingVoter);
        requireNoDamage(probe);
    }

    private void printDelays(Map<Schedule.Step, Long> observedNanos, long faultNanos) {
        Map<PairEvent, List<String>> delays = new TreeMap<>();
        observedNanos.forEach((step, nanos) -> delays.computeIfAbsent(step.event(), any -> new ArrayList<>())
                .add(ScenarioRunner.seconds(Duration.ofNanos(faultNanos - nanos))
                        + (step.isFollowedByPurge() ? " and purged" : "")));
        delays.forEach((event, times) -> progressLog.print("  after " + event + ": " + String.join(", ", times)));
    }

    private void awaitAllReplicas(ProcessCluster cluster, ClusterProbe probe) {
        Map<PartitionName, List<Integer>> assignment = new LinkedHashMap<>();
        for (TopicDescription described : cluster.client().admin().describeTopics(List.of())) {
            described
                    .partitions()
                    .forEach(partition -> assignment.put(
                            new PartitionName(
                                    described.name(), partition.partition().partition()),
                            partition.replicaBrokerIds()));
        }
        FaultContext.await(
                TIMEOUT,
                "all replicas to be open and all partitions to have a leader",
                () -> {
                    requireNoDamage(probe);
                    return probe.unavailable(assignment).isEmpty();
                },
                () -> probe.unavailable(assignment).toString());
    }

    private void requireNoDamage(ClusterProbe probe) {
        List<String> reports = probe.damageReports();
        if (!reports.isEmpty()) {
            reports.forEach(progressLog::print);
            throw new FaultException("replicas were refused as damaged after " + fault + "; " + reports.get(0));
        }
    }
}
