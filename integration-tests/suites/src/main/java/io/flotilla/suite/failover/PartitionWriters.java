package io.flotilla.suite.failover;

import static java.util.Objects.requireNonNull;

import io.flotilla.client.ClientSettings;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerSettings;
import io.flotilla.client.TopicPartition;
import io.flotilla.cluster.Awaiting;
import java.time.Duration;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * One writer for each partition of a topic. They share a dedicated client and producer.
 *
 * <p>Threading: confined to one thread.
 */
final class PartitionWriters implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final String topic;
    private final FlotillaClient client;
    private final Producer producer;
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    private final SortedMap<Integer, PartitionWriter> writers = new TreeMap<>();

    /** Creates paused writers; {@link #resume} starts them. The caller closes them. */
    PartitionWriters(ClientSettings settings, String topic, int partitionCount, FailoverHistory history) {
        this.topic = topic;
        client = FlotillaClient.connect(settings);
        producer = client.producer(ProducerSettings.DEFAULT.withLinger(Duration.ZERO));
        for (int i = 0; i < partitionCount; i++) {
            writers.put(i, new PartitionWriter(new TopicPartition(topic, i), history, producer, executor));
        }
    }

    /** Starts or resumes writing, and returns when every partition has acknowledged a record. */
    void resume() {
        SortedMap<Integer, Long> before = new TreeMap<>();
        writers.forEach((partition, writer) -> before.put(partition, writer.acknowledged()));
        writers.values().forEach(PartitionWriter::resume);
        Awaiting.until(
                TIMEOUT,
                "an acknowledgement of each partition of " + topic,
                () -> writers.entrySet().stream()
                        .allMatch(writer ->
                                writer.getValue().acknowledged() > requireNonNull(before.get(writer.getKey()))),
                this::failures);
    }

    /** Stops writing, and returns once nothing is pending. */
    void pause() {
        writers.values().forEach(PartitionWriter::pause);
        Awaiting.until(
                TIMEOUT,
                "responses to all writes to " + topic,
                () -> writers.values().stream().allMatch(PartitionWriter::isIdle),
                this::failures);
    }

    /** Starts watching for acknowledgements from new leaders. */
    void watch() {
        writers.values().forEach(PartitionWriter::watch);
    }

    /**
     * Waits until a new leader of each partition has acknowledged a record, or the timeout expires.
     *
     * @return the leader change of each partition that had one
     */
    SortedMap<Integer, LeaderChange.Seen> awaitReturn(Set<Integer> partitions, Duration timeout) {
        SortedMap<Integer, LeaderChange.Seen> returned = new TreeMap<>();
        try {
            Awaiting.until(
                    timeout,
                    "new leaders",
                    () -> {
                        partitions.forEach(partition -> requireNonNull(writers.get(partition))
                                .change()
                                .ifPresent(seen -> returned.put(partition, seen)));
                        return returned.size() == partitions.size();
                    },
                    () -> "recovered: " + returned.keySet());
        } catch (IllegalStateException late) {
            return returned; // the caller sees which are missing
        }
        return returned;
    }

    private String failures() {
        return "the last failures are "
                + writers.values().stream()
                        .flatMap(writer -> writer.lastFailure().stream())
                        .toList();
    }

    @Override
    public void close() {
        executor.shutdownNow();
        producer.close(Duration.ZERO);
        client.close();
    }
}
