package io.flotilla.suite.sdk;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.client.Consumer;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.NewTopic;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.TopicPartition;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Repeatedly starts an embedded cluster, uses it as a test would and stops it, all in one JVM. */
final class EmbeddedStartBenchmark {
    /** The number of rounds that load classes and fill process-wide pools before the baseline is taken. */
    static final int WARM_UP = 3;

    /** Idle threads exit by themselves within this time. */
    private static final Duration LEFTOVERS_MAX = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final int brokers;
    private final int rounds;

    /**
     * @param brokers the number of brokers in each cluster, 1 to 9
     * @param rounds the number of rounds after the warm-up, at least 1
     */
    EmbeddedStartBenchmark(int brokers, int rounds) {
        this.brokers = brokers;
        this.rounds = rounds;
    }

    /**
     * The measurements.
     *
     * @param firstMillis the time of the first start in this JVM
     * @param millis the start times after the warm-up, in order
     * @param leaks the resources that have grown since the warm-up
     */
    record Result(
            long firstMillis, List<Long> millis, ProcessResources before, ProcessResources after, List<String> leaks) {
        /** Returns the median of the start times after the warm-up. */
        long medianMillis() {
            List<Long> sorted = millis.stream().sorted().toList();
            return sorted.get(sorted.size() / 2);
        }

        long maxMillis() {
            return millis.stream().mapToLong(Long::longValue).max().orElse(0);
        }
    }

    Result run() throws IOException, InterruptedException {
        long first = round();
        for (int round = 1; round < WARM_UP; round++) {
            round();
        }
        ProcessResources before = atRest();
        List<Long> millis = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            millis.add(round());
        }
        ProcessResources after = ProcessResources.now();
        long endNanos = System.nanoTime() + LEFTOVERS_MAX.toNanos();
        while (!after.leakedSince(before).isEmpty() && System.nanoTime() - endNanos < 0) {
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL.toMillis());
            after = ProcessResources.now();
        }
        return new Result(first, millis, before, after, after.leakedSince(before));
    }

    /** Returns a snapshot once two consecutive ones are equal, or the latest one after a timeout. */
    private static ProcessResources atRest() throws IOException, InterruptedException {
        ProcessResources last = ProcessResources.now();
        long endNanos = System.nanoTime() + LEFTOVERS_MAX.toNanos();
        while (System.nanoTime() - endNanos < 0) {
            TimeUnit.SECONDS.sleep(2); // longer than the keep-alive time of the process's pools
            ProcessResources now = ProcessResources.now();
            if (now.equals(last)) {
                return now;
            }
            last = now;
        }
        return last;
    }

    /** @return milliseconds until all brokers served */
    private long round() throws IOException {
        long startNanos = System.nanoTime();
        try (EmbeddedCluster cluster = EmbeddedCluster.startTemporary(brokers, Map.of())) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            try (FlotillaClient client = FlotillaClient.connect(cluster.bootstrap())) {
                use(client);
            }
            return millis;
        }
    }

    private void use(FlotillaClient client) throws IOException {
        TopicPartition partition = new TopicPartition("orders", 0);
        client.admin().createTopic(NewTopic.of(partition.topic(), 1, Math.min(brokers, 3)));
        try (Producer producer = client.producer();
                Consumer consumer = client.consumer()) {
            producer.send(ProducerRecord.of(partition, null, new byte[] {1}))
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            consumer.assign(List.of(partition));
            if (consumer.poll(TIMEOUT).size() != 1) {
                throw new IOException("the record that was written was not read within " + TIMEOUT);
            }
        } catch (ExecutionException | TimeoutException failure) {
            throw new IOException("a record was not written: " + failure, failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while a record was written", interrupted);
        }
    }
}
