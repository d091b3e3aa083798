package io.flotilla.suite.diskfull;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.WorkloadSettings;
import io.flotilla.client.Consumer;
import io.flotilla.client.NewTopic;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.ProducerSettings;
import io.flotilla.client.TopicPartition;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.suite.scenario.LosslessScenario;
import io.flotilla.suite.scenario.ProgressLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Makes one small disk run low on space, then critically low, then frees it; then makes all disks run low at once. A
 * minority of full disks must not stop writes, full disks must not stop reads, and the cluster must recover by itself.
 */
final class DiskFullScenario extends LosslessScenario {
    private static final Topic TOPIC = new Topic("disk-full", 3, 3, Map.of());

    /** Receives probe records, which the checker does not expect. */
    private static final String PROBE_TOPIC = "disk-full-probe";

    private static final long LOW_BYTES = 48L << 20;
    private static final long CRITICAL_BYTES = 16L << 20;
    private static final Map<String, String> BROKER_SETTINGS = Map.of(
            "disk.reserve.bytes", Long.toString(64L << 20),
            "disk.check.interval.ms", "200",
            "leader.return.delay.ms", "500");

    /** The number of acknowledgements that shows that the cluster is serving. */
    private static final int PROGRESS_RECORDS = 200;

    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration REFUSAL_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(200);

    private final TmpfsDisks disks = new TmpfsDisks();
    private final ProgressLog progressLog = new ProgressLog(TOPIC.name());
    private Duration resumed = Duration.ZERO;

    @Override
    public LocalBackend open(LocalSettings usual) throws IOException {
        return LocalBackend.open(usual.with(BROKER_SETTINGS), journal -> disks);
    }

    @Override
    public List<Topic> topics() {
        return List.of(TOPIC);
    }

    @Override
    public WorkloadSettings workloadSettings(long seed) {
        return steady(seed, 150, 2, 4 << 10);
    }

    @Override
    protected void run(ScenarioContext context, ProcessCluster cluster) throws IOException {
        cluster.client().admin().createTopic(new NewTopic(PROBE_TOPIC, TOPIC.partitions(), TOPIC.replicas(), Map.of()));
        context.awaitAcknowledged(PROGRESS_RECORDS, STEP_TIMEOUT);
        int victim = cluster.leaders().busiest(TOPIC.name());
        context.during("one full disk", List.of(victim), () -> fillOne(context, cluster, victim));
        context.awaitAcknowledged(PROGRESS_RECORDS, STEP_TIMEOUT);
        context.during("all disks low", cluster.brokerIds(), () -> fillAll(context, cluster));
        context.awaitAcknowledged(PROGRESS_RECORDS, STEP_TIMEOUT);
    }

    /** Returns the time from freeing all disks to the first acknowledgement. */
    Duration resumed() {
        return resumed;
    }

    private String fillOne(ScenarioContext context, ProcessCluster cluster, int victim) throws IOException {
        progressLog.print("broker " + victim + " runs low, " + context.acknowledged() + " records acknowledged");
        disks.fillUntilFree(victim, LOW_BYTES);
        FaultContext.await(
                STEP_TIMEOUT,
                "broker " + victim + " to lead nothing",
                () -> {
                    Map<Integer, Integer> leaders = cluster.leaders().of(TOPIC.name());
                    return leaders.size() == TOPIC.partitions() && !leaders.containsValue(victim);
                },
                () -> "leaders are " + cluster.leaders().of(TOPIC.name()));
        context.awaitAcknowledged(
                PROGRESS_RECORDS, STEP_TIMEOUT); // several times the delay before a preferred leader returns
        Map<Integer, Integer> leaders = cluster.leaders().of(TOPIC.name());
        if (leaders.containsValue(victim)) {
            throw new FaultException("broker " + victim + " leads again though its disk is full: " + leaders);
        }
        progressLog.print("its free space is critical");
        disks.fillUntilFree(victim, CRITICAL_BYTES);
        awaitLine(cluster, victim, "disk space changed level=CRITICAL");
        context.awaitAcknowledged(PROGRESS_RECORDS, STEP_TIMEOUT);
        progressLog.print("it has free space again, " + context.acknowledged() + " records acknowledged");
        disks.freeSpace(victim);
        awaitLine(cluster, victim, "reopened replica");
        return "it gave up its leaderships, closed its replicas and opened them again";
    }

    private String fillAll(ScenarioContext context, ProcessCluster cluster) throws IOException {
        progressLog.print("all disks run low");
        for (int id : cluster.brokerIds()) {
            disks.fillUntilFree(id, LOW_BYTES);
        }
        awaitRefusal(cluster);
        readAtLeast(cluster, context.acknowledged());
        progressLog.print("all disks have free space again, " + context.acknowledged() + " records acknowledged");
        long freedNanos = System.nanoTime();
        for (int id : cluster.brokerIds()) {
            disks.freeSpace(id);
        }
        context.awaitAcknowledged(1, STEP_TIMEOUT);
        resumed = Duration.ofNanos(System.nanoTime() - freedNanos);
        return "a send was refused with " + ErrorCode.DISK_FULL;
    }

    /** Waits until a producer with a short delivery timeout fails with {@code DISK_FULL}. */
    private static void awaitRefusal(ProcessCluster cluster) {
        List<String> responses = new ArrayList<>();
        try (Producer producer =
                cluster.client().producer(ProducerSettings.DEFAULT.withDeliveryTimeout(REFUSAL_TIMEOUT))) {
            FaultContext.await(
                    STEP_TIMEOUT,
                    "a refusal for lack of space",
                    () -> isRefusedWithDiskFull(producer, responses),
                    () -> "responses were " + responses);
        }
    }

    private static boolean isRefusedWithDiskFull(Producer producer, List<String> responses) {
        try {
            ProducerRecord probe = ProducerRecord.of(PROBE_TOPIC, new byte[1], new byte[1]);
            responses.add(producer.send(probe).join().toString());
            return false;
        } catch (CompletionException failure) {
            responses.add(String.valueOf(failure.getCause()));
            return String.valueOf(failure.getCause()).contains(ErrorCode.DISK_FULL.name());
        }
    }

    /** Reads from the beginning with a new consumer. */
    private static void readAtLeast(ProcessCluster cluster, long records) {
        AtomicLong read = new AtomicLong();
        try (Consumer consumer = cluster.client().consumer()) {
            consumer.assign(TOPIC.partitionNames().stream()
                    .map(place -> new TopicPartition(place.topic(), place.partition()))
                    .toList());
            FaultContext.await(
                    STEP_TIMEOUT,
                    records + " records to be read from full disks",
                    () -> read.addAndGet(consumer.poll(POLL).size()) >= records,
                    () -> read + " were read");
        }
    }

    private static void awaitLine(ProcessCluster cluster, int broker, String text) {
        FaultContext.await(
                STEP_TIMEOUT,
                "broker " + broker + " to log '" + text + "'",
                () -> !cluster.log(broker).linesWith(text).isEmpty(),
                () -> cluster.log(broker).tail());
    }
}
