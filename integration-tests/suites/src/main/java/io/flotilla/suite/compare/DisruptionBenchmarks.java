package io.flotilla.suite.compare;

import io.flotilla.benchmarks.Pauses;
import io.flotilla.benchmarks.ResultTable;
import io.flotilla.cluster.Brokers;
import io.flotilla.suite.benchmark.ResourceUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Measures failover, topic creation, overload and restart once per cluster. Each is timed until every partition has
 * acknowledged a record.
 */
record DisruptionBenchmarks(SystemUnderTest system, ResultTable figures) {
    private static final Duration SETTLING = Duration.ofSeconds(15);
    private static final Duration IDLING = Duration.ofSeconds(5);
    private static final Duration OVERLOAD = Duration.ofSeconds(25);
    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(15);
    private static final int BUSY_THREADS_PER_PROCESSOR = 16;

    void failover(int partitions) throws IOException {
        Brokers brokers = system.brokers();
        try (BenchmarkTopic topic = BenchmarkTopic.create(system, partitions)) {
            Pauses.of(IDLING);
            int leader = topic.leaders().get(0);
            brokers.kill9(leader);
            long began = System.nanoTime();
            topic.writeEach();
            addResult("fail over from a killed leader", topic, Metric.TIME, secondsSince(began));
            brokers.launch(leader);
            brokers.awaitReady(leader);
        }
    }

    /** Leaves the brokers killed, so that their many partitions take no resources from the next system. */
    void manyPartitions(int partitions) throws IOException {
        Brokers brokers = system.brokers();
        long began = System.nanoTime();
        BenchmarkTopic topic = BenchmarkTopic.create(system, partitions);
        addResult("create, and write each once", topic, Metric.TIME, secondsSince(began));

        Pauses.of(SETTLING);
        ResourceUsage before = system.usage();
        Pauses.of(IDLING);
        ResourceUsage idle = system.usage().since(before);
        addResult("idle", topic, Metric.CORES, idle.cores(IDLING));
        addResult("idle", topic, Metric.THREADS, idle.threads());
        overload(topic);

        brokers.brokerIds().forEach(brokers::kill9);
        began = System.nanoTime();
        brokers.brokerIds().forEach(brokers::launch);
        brokers.brokerIds().forEach(id -> brokers.awaitReady(id, RESTART_TIMEOUT));
        topic.writeEach();
        addResult("start after all were killed", topic, Metric.TIME, secondsSince(began));
        brokers.brokerIds().forEach(brokers::kill9);
    }

    /** Measures writes before, while and after busy threads occupy most of the machine. */
    private void overload(BenchmarkTopic topic) throws IOException {
        writeFor(IDLING, "write each once, before an overload", topic);
        List<Integer> before = topic.leaders();
        long endNanos = System.nanoTime() + OVERLOAD.toNanos();
        for (int i = 0; i < BUSY_THREADS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors(); i++) {
            Thread busy = new Thread(
                    () -> {
                        while (System.nanoTime() - endNanos < 0) {
                            ThreadLocalRandom.current().nextLong();
                        }
                    },
                    "overload");
            busy.setDaemon(true);
            busy.start();
        }
        writeFor(OVERLOAD, "write each once, overloaded", topic);
        List<Integer> after = topic.leaders();
        addResult("overloaded", topic, Metric.MOVED, (double) IntStream.range(0, before.size())
                .filter(i -> !before.get(i).equals(after.get(i)))
                .count());
        writeFor(IDLING, "write each once, right after it", topic);
    }

    private void writeFor(Duration time, String load, BenchmarkTopic topic) throws IOException {
        for (long end = System.nanoTime() + time.toNanos(); end - System.nanoTime() > 0; ) {
            long began = System.nanoTime();
            topic.writeEach();
            addResult(load, topic, Metric.TIME, secondsSince(began));
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    private void addResult(String load, BenchmarkTopic topic, Metric metric, double value) {
        metric.addTo(figures, load, topic, value);
    }
}
