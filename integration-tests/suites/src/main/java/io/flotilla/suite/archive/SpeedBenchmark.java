package io.flotilla.suite.archive;

import io.flotilla.archive.store.ObjectStore;
import io.flotilla.archive.store.StoreUrl;
import io.flotilla.archive.store.s3.S3Connection;
import io.flotilla.benchmarks.Latencies;
import io.flotilla.benchmarks.Pauses;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.suite.kafka.TextClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.KafkaProducer;

/** Measures what the backup costs writers, and how fast remote records are read. Each method prints its figures and returns its misses. */
final class SpeedBenchmark {
    private static final int HEAP_MIB = 2_048;
    private static final long BYTES = 2L << 30;
    private static final long RECORDS = BYTES / BulkLoad.RECORD_BYTES;
    private static final int REPETITIONS = 3;
    private static final int LIVE_APPENDS = 10_000;
    private static final Duration LIVE_INTERVAL = Duration.ofMillis(2);
    private static final int SEGMENT_BYTES = 64 << 20;
    private static final String TIERED = "tiered";
    private static final String LOCAL = "local";

    private final TestStore store;
    private final Path directory;
    private final Targets targets;

    SpeedBenchmark(TestStore store, Path directory, Targets targets) {
        this.store = store;
        this.directory = directory;
        this.targets = targets;
    }

    private ProcessCluster start(String name, String url, Map<String, String> access) throws IOException {
        return ProcessCluster.start(new ClusterSettings(3, directory.resolve(name), HEAP_MIB, access, true)
                .with("archive.url", url)
                .with("log.retention.check.interval.ms", "1000"));
    }

    /** The time with the backup ends when the uploads have kept up, to one segment of each partition. The store's processor time is taken off, for each core. */
    void measureWrites() throws IOException {
        double[] ratios = new double[REPETITIONS];
        try (ProcessCluster without = start("without", "", Map.of());
                ProcessCluster with = start("with", store.url(), store.directSettings())) {
            for (int i = -1; i < REPETITIONS; i++) {
                double plain = BulkLoad.mibPerSecond(BYTES, write(without, "t" + i));
                Duration cpuBefore = store.cpuTime();
                Duration time = write(with, "t" + i);
                Duration ofStore = store.cpuTime()
                        .minus(cpuBefore)
                        .dividedBy(Runtime.getRuntime().availableProcessors());
                double backedUp = BulkLoad.mibPerSecond(BYTES, time.minus(ofStore));
                targets.note(
                        "writes in MiB/s: %.0f without the backup, %.0f with it, %.0f without the store's CPU",
                        plain, BulkLoad.mibPerSecond(BYTES, time), backedUp);
                ratios[Math.max(0, i)] = backedUp / plain; // the first is the warm-up
            }
        }
        Arrays.sort(ratios);
        targets.atLeast("write_ratio", ratios[REPETITIONS / 2], 0.85);
    }

    private static Duration write(ProcessCluster cluster, String topic) {
        create(cluster, topic, 3, Map.of());
        long startNanos = System.nanoTime();
        BulkLoad.write(cluster, topic, BYTES);
        Backups.await(cluster, "the uploads", status -> status.unarchivedBytes() <= 3L * SEGMENT_BYTES);
        Duration time = Duration.ofNanos(System.nanoTime() - startNanos);
        cluster.client().admin().deleteTopicNow(topic);
        return time;
    }

    private static void create(ProcessCluster cluster, String topic, int partitions, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("segment.bytes", Integer.toString(SEGMENT_BYTES));
        try (TextClient client = new TextClient(cluster)) {
            client.create(topic, partitions, all);
        }
    }

    private static void fill(ProcessCluster cluster) {
        create(cluster, TIERED, 1, Map.of("remote.storage.enable", "true", "local.retention.bytes", "1"));
        create(cluster, LOCAL, 1, Map.of());
        BulkLoad.write(cluster, TIERED, BYTES + SEGMENT_BYTES);
        BulkLoad.write(cluster, LOCAL, BYTES);
        Backups.awaitTiered(cluster, TIERED, SEGMENT_BYTES);
        Backups.await(cluster, "the uploads", status -> status.unarchivedBytes() == 0);
    }

    void measureReads(SeaweedStore s3) throws IOException {
        try (ProcessCluster cluster = start("reads", store.url(), store.settings())) {
            fill(cluster);
            targets.note("one consumer reads local records at %.0f MiB/s", readSpeed(cluster, LOCAL));
            String segments = Backups.of(cluster).status().archive() + "/segments/";
            for (StoreFault latency : List.of(StoreFault.NONE, StoreFault.DISTANT)) {
                store.inject(latency);
                double ofStore = storeSpeed(s3, segments);
                double ofConsumer = readSpeed(cluster, TIERED);
                targets.note(
                        "reads in MiB/s with fault %s: %.0f from the store, %.0f by a consumer",
                        latency, ofStore, ofConsumer);
                targets.atLeast(
                        latency == StoreFault.NONE ? "read_ratio" : "distant_read_ratio", ofConsumer / ofStore, 0.7);
            }
        }
    }

    /** The consumers and the store would be on other machines, so they get only idle processor time. */
    void measureInterference(SeaweedStore s3) throws IOException {
        try (ProcessCluster cluster = start("interference", store.url(), store.directSettings())) {
            fill(cluster);
            create(cluster, "live", 3, Map.of());
            s3.lowerPriority();
            var unusedWarmUp = liveP99(cluster);
            double alone = liveP99(cluster);
            targets.note("the p99 of live appends is %.1f ms", alone);
            var unusedLocal = liveP99Beside(cluster, LOCAL);
            targets.atMost("p99_ratio", liveP99Beside(cluster, TIERED) / alone, 1.5);
        }
    }

    private double liveP99Beside(ProcessCluster cluster, String topic) {
        try (BackgroundReaders readers =
                new BackgroundReaders(cluster, topic, RECORDS, directory.resolve(topic + "-readers.log"))) {
            long bytes = readers.bytes();
            long startNanos = System.nanoTime();
            double p99 = liveP99(cluster);
            double speed =
                    BulkLoad.mibPerSecond(readers.bytes() - bytes, Duration.ofNanos(System.nanoTime() - startNanos));
            targets.note("it is %.1f ms while ten consumers read the %s topic at %.0f MiB/s", p99, topic, speed);
            return p99;
        }
    }

    /** The second of two passes. The topic is eight times as large as the cache. */
    private static double readSpeed(ProcessCluster cluster, String topic) {
        BulkLoad.read(cluster.bootstrapServers(), topic, 0, RECORDS);
        return BulkLoad.mibPerSecond(BYTES, BulkLoad.read(cluster.bootstrapServers(), topic, 0, RECORDS));
    }

    /** Downloads whole segments, one after another. */
    private double storeSpeed(SeaweedStore s3, String prefix) throws IOException {
        try (S3Connection connection = s3.connect()) {
            ObjectStore objects = connection.storeAt((StoreUrl.S3) StoreUrl.parse(store.url()));
            Map<String, Long> sizes = new TreeMap<>();
            objects.list(prefix, sizes::put);
            long bytes = 0;
            long startNanos = System.nanoTime();
            for (Map.Entry<String, Long> object : sizes.entrySet()) {
                bytes += objects.get(object.getKey(), 0, object.getValue().intValue())
                        .remaining();
            }
            return BulkLoad.mibPerSecond(bytes, Duration.ofNanos(System.nanoTime() - startNanos));
        }
    }

    private static double liveP99(ProcessCluster cluster) {
        Latencies latencies = new Latencies();
        try (KafkaProducer<byte[], byte[]> producer = BulkLoad.producer(cluster, 0)) {
            for (int i = 0; i < LIVE_APPENDS; i++) {
                long sentNanos = System.nanoTime();
                var unused = producer.send(
                        BulkLoad.record("live"), (place, failure) -> latencies.add(System.nanoTime() - sentNanos));
                Pauses.of(LIVE_INTERVAL);
            }
        }
        return latencies.millis(99);
    }
}
