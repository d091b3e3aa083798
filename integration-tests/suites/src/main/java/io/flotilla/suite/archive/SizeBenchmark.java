package io.flotilla.suite.archive;

import io.flotilla.benchmarks.Pauses;
import io.flotilla.chaos.fault.MetricsPage;
import io.flotilla.chaos.inject.ArchiveRule;
import io.flotilla.client.BackupAdmin;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.NewTopic;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.suite.checkout.JvmFlags;
import io.flotilla.suite.kafka.TextClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Measures that the work of a repair, a restore and a round does not grow with what is archived or idle. */
final class SizeBenchmark {
    private static final long ARCHIVED_BYTES = 10_000_000_000L;
    private static final long LOCAL_BYTES = 200_000_000;
    private static final int SEGMENT_BYTES = 16 << 20;
    private static final int IDLE_PARTITIONS = 10_000;
    private static final int ROUNDS = 5;
    private static final int REPETITIONS = 3;
    private static final String TOPIC = "events";

    private final TestStore store;
    private final Path directory;
    private final Targets targets;

    SizeBenchmark(TestStore store, Path directory, Targets targets) {
        this.store = store;
        this.directory = directory;
        this.targets = targets;
    }

    private ClusterSettings settingsOf(String name) {
        return store.backedUp(3, directory.resolve(name))
                .withHeapMib(1_024)
                .with("archive.point.interval.ms", "10000")
                .with("log.retention.check.interval.ms", "1000");
    }

    void measureLargeArchive() throws IOException {
        String archive;
        try (ProcessCluster cluster = ProcessCluster.start(settingsOf("large"));
                TextClient client = new TextClient(cluster)) {
            client.create(
                    TOPIC,
                    1,
                    Map.of(
                            "segment.bytes",
                            Integer.toString(SEGMENT_BYTES),
                            "remote.storage.enable",
                            "true",
                            "local.retention.bytes",
                            Long.toString(LOCAL_BYTES)));
            BulkLoad.write(cluster, TOPIC, LOCAL_BYTES);
            double small = replacementSeconds(cluster);
            BulkLoad.write(cluster, TOPIC, ARCHIVED_BYTES);
            Backups.awaitTiered(cluster, TOPIC, LOCAL_BYTES + SEGMENT_BYTES);
            double large = replacementSeconds(cluster);
            targets.note(
                    "a broker is replaced in %.1f s with 200 MB, and in %.1f s with 10 GB more in the archive",
                    small, large);
            targets.atMost("replacement_ratio", large / small, 1.25);
            archive = Backups.of(cluster).status().archive();
        }
        try (ProcessCluster restored = ProcessCluster.start(settingsOf("restored"))) {
            long startNanos = System.nanoTime();
            Backups.restore(restored, BackupAdmin.Selector.from(store.url()).inArchive(archive));
            BulkLoad.write(restored, TOPIC, 1);
            BulkLoad.read(restored.bootstrapServers(), TOPIC, 0, 1);
            targets.atMost("restore_seconds", (System.nanoTime() - startNanos) / 1e9, 60);
        }
    }

    /** The median time from the start of a broker with an empty disk until it has caught up. */
    private static double replacementSeconds(ProcessCluster cluster) throws IOException {
        double[] seconds = new double[REPETITIONS];
        for (int i = 0; i < REPETITIONS; i++) {
            Backups.awaitPoint(cluster);
            int id = cluster.leaders().busiest(TOPIC) % 3 + 1;
            long end = highWatermarkOn(cluster, id);
            cluster.kill9(id);
            DirectoryTree.delete(cluster.dataDirectory(id));
            long startNanos = System.nanoTime();
            cluster.start(id);
            Awaiting.until(
                    Backups.TIMEOUT,
                    "broker " + id + " to vote again",
                    () -> highWatermarkOn(cluster, id) >= end
                            && !cluster.client()
                                    .admin()
                                    .describeTopic(TOPIC)
                                    .partitions()
                                    .get(0)
                                    .isMoving(),
                    cluster.log(id)::tail);
            seconds[i] = (System.nanoTime() - startNanos) / 1e9;
        }
        Arrays.sort(seconds);
        return seconds[REPETITIONS / 2];
    }

    private static long highWatermarkOn(ProcessCluster cluster, int id) {
        return cluster.client().admin().describeBroker(BrokerAddress.parse(cluster.address(id))).replicas().stream()
                .mapToLong(ReplicaDescription::highWatermark)
                .max()
                .orElse(-1);
    }

    /** Only the metadata's group, which commits the rounds, may wake. */
    void measureIdlePartitions() throws IOException {
        Runnable resetFlags = JvmFlags.add(ArchiveRule.jvmFlags(directory, List.of(ArchiveRule.WAKES)));
        try (ProcessCluster cluster =
                ProcessCluster.start(settingsOf("idle").with("replicas.max", Integer.toString(IDLE_PARTITIONS)))) {
            cluster.client().admin().createTopic(NewTopic.of(TOPIC, IDLE_PARTITIONS, 3));
            cluster.leaders().await(TOPIC, IDLE_PARTITIONS, Backups.TIMEOUT.multipliedBy(2));
            Pauses.of(Duration.ofMinutes(1));
            Backups.awaitPoint(cluster);
            long first = newestPoint(cluster);
            long wakes = ArchiveRule.WAKES.hits(directory);
            double calls = storeCalls(cluster);
            Backups.await(
                    cluster,
                    ROUNDS + " rounds",
                    status -> status.newestComplete().orElseThrow().number() >= first + ROUNDS);
            targets.note("%d hibernations ended before the measurement", wakes);
            targets.atMost("wakes_per_round", (double) (ArchiveRule.WAKES.hits(directory) - wakes) / ROUNDS, 20);
            targets.atMost("requests_per_round_and_broker", (storeCalls(cluster) - calls) / ROUNDS / 3, 5);
        } finally {
            resetFlags.run();
        }
    }

    private static long newestPoint(ProcessCluster cluster) {
        return Backups.of(cluster).status().newestComplete().orElseThrow().number();
    }

    private static double storeCalls(ProcessCluster cluster) throws IOException {
        double calls = 0;
        for (int id : cluster.brokerIds()) {
            calls += MetricsPage.read(cluster.httpAddress(id), Backups.TIMEOUT)
                    .lines()
                    .filter(line -> line.startsWith("flotilla_archive_calls_total"))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
        return calls;
    }
}
