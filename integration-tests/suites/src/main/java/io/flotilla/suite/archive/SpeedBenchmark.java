package io.flotilla.suite.archive;

import io.flotilla.archive.store.ObjectStore;
import io.flotilla.archive.store.StoreUrl;
import io.flotilla.archive.store.s3.S3Connection;
import io.flotilla.benchmarks.Latencies;
import io.flotilla.benchmarks.Pauses;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.suite.kafka.TextClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;

/** Measures what the backup costs writers, and how fast remote records are read. Each method prints its figures and returns its misses. */
final class SpeedBenchmark {
    private static final int HEAP_MIB = 2_048;
    private static final long BYTES = 2L << 30;
    private static final long RECORDS = BYTES / BulkLoad.RECORD_BYTES;
    private static final int REPETITIONS = 3;
    private static final int READERS = 10;
    private static final int LIVE_APPENDS = 10_000;
    private static final Duration LIVE_INTERVAL = Duration.ofMillis(2);
    private static final String SEGMENT_BYTES = Integer.toString(64 << 20);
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

    private ProcessCluster start(String name, boolean backup) throws IOException {
        return ProcessCluster.start(store.backedUp(3, directory.resolve(name))
                .withHeapMib(HEAP_MIB)
                .with("archive.url", backup ? store.url() : "")
                .with("archive.point.interval.ms", "10000")
                .with("log.retention.check.interval.ms", "1000"));
    }

    /** The time with the backup ends when all closed segments are uploaded. The store's processor time is taken off, for each core. */
    void measureWrites() throws IOException {
        double[] ratios = new double[REPETITIONS];
        try (ProcessCluster without = start("without", false);
                ProcessCluster with = start("with", true)) {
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
        create(cluster, topic, 3, Map.of("segment.bytes", SEGMENT_BYTES));
        long startNanos = System.nanoTime();
        BulkLoad.write(cluster, topic, BYTES);
        Backups.await(cluster, "the uploads", status -> status.unarchivedBytes() == 0);
        Duration time = Duration.ofNanos(System.nanoTime() - startNanos);
        cluster.client().admin().deleteTopicNow(topic);
        return time;
    }

    private static void create(ProcessCluster cluster, String topic, int partitions, Map<String, String> settings) {
        try (TextClient client = new TextClient(cluster)) {
            client.create(topic, partitions, settings);
        }
    }

    void measureReads(SeaweedStore s3) throws IOException {
        try (ProcessCluster cluster = start("reads", true)) {
            create(
                    cluster,
                    TIERED,
                    1,
                    Map.of(
                            "segment.bytes",
                            SEGMENT_BYTES,
                            "remote.storage.enable",
                            "true",
                            "local.retention.bytes",
                            "1"));
            create(cluster, LOCAL, 1, Map.of("segment.bytes", SEGMENT_BYTES));
            create(cluster, "live", 3, Map.of());
            BulkLoad.write(cluster, TIERED, BYTES + (64 << 20));
            BulkLoad.write(cluster, LOCAL, BYTES);
            Backups.awaitTiered(cluster, TIERED, 64 << 20);
            Backups.awaitPoint(cluster);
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
            store.inject(StoreFault.NONE);
            var unusedWarmUp = liveP99(cluster, TIERED, 0);
            double alone = liveP99(cluster, TIERED, 0);
            double remote = liveP99(cluster, TIERED, READERS);
            targets.note(
                    "p99 of live appends in ms: %.1f alone, %.1f with ten remote readers, %.1f with ten local ones",
                    alone, remote, liveP99(cluster, LOCAL, READERS));
            targets.atMost("p99_ratio", remote / alone, 1.5);
        }
    }

    /** The second of two passes. The topic is eight times as large as the cache. */
    private static double readSpeed(ProcessCluster cluster, String topic) {
        BulkLoad.read(cluster, topic, 0, RECORDS, () -> true);
        return BulkLoad.mibPerSecond(BYTES, BulkLoad.read(cluster, topic, 0, RECORDS, () -> true));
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

    private static double liveP99(ProcessCluster cluster, String topic, int readerCount) {
        AtomicBoolean appending = new AtomicBoolean(true);
        List<CompletableFuture<Void>> readers = IntStream.range(0, readerCount)
                .mapToObj(reader -> CompletableFuture.runAsync(
                        () -> {
                            while (appending.get()) {
                                BulkLoad.read(
                                        cluster, topic, reader * RECORDS / READERS, RECORDS / READERS, appending::get);
                            }
                        },
                        task -> new Thread(task, "reader-" + reader).start()))
                .toList();
        Latencies latencies = new Latencies();
        try (KafkaProducer<byte[], byte[]> producer = BulkLoad.producer(cluster, 0)) {
            for (int i = 0; i < LIVE_APPENDS; i++) {
                long sentNanos = System.nanoTime();
                var unused = producer.send(
                        BulkLoad.record("live"), (place, failure) -> latencies.add(System.nanoTime() - sentNanos));
                Pauses.of(LIVE_INTERVAL);
            }
        } finally {
            appending.set(false);
        }
        readers.forEach(CompletableFuture::join);
        return latencies.millis(99);
    }
}
