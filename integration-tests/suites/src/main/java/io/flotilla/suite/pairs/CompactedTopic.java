package io.flotilla.suite.pairs;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.client.Consumer;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.NewTopic;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.TopicPartition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A compacted topic with its own check: the last acknowledged record of every key must be readable at its offset.
 *
 * <p>Threading: thread-safe, but only one thread at a time may use a partition.
 */
final class CompactedTopic {
    static final String NAME = "pairs-compacted";

    private static final Map<String, String> SETTINGS =
            Map.of("cleanup.policy", "compact", "segment.bytes", "65536", "min.cleanable.dirty.ratio", "0.01");
    private static final int BATCHES_PER_SEGMENT = 5;
    private static final int RECORDS_PER_BATCH = 16;
    private static final int VALUE_BYTES = 1024;
    private static final Duration POLL = Duration.ofMillis(200);

    private record Stored(long offset, ByteBuffer value) {}

    private final FlotillaClient client;
    private final Map<Integer, Map<String, Stored>> acknowledged = new ConcurrentHashMap<>();

    private CompactedTopic(FlotillaClient client) {
        this.client = client;
    }

    static CompactedTopic create(FlotillaClient client, int partitions, int replicas) {
        client.admin().createTopic(new NewTopic(NAME, partitions, replicas, SETTINGS));
        return new CompactedTopic(client);
    }

    /** Writes enough to close a segment, which makes a compaction due. One key in each batch is never written again. */
    void fillSegment(int partition) {
        Map<String, Stored> newest = acknowledged.computeIfAbsent(partition, any -> new ConcurrentHashMap<>());
        Random random = new Random(newest.size());
        try (Producer producer = client.producer()) {
            for (int batch = 0; batch < BATCHES_PER_SEGMENT; batch++) {
                List<CompletableFuture<?>> sends = new ArrayList<>();
                String uniqueKey = "once-" + newest.size();
                for (int i = 0; i < RECORDS_PER_BATCH; i++) {
                    String key = i == 0 ? uniqueKey : "key-" + i;
                    byte[] value = new byte[VALUE_BYTES];
                    random.nextBytes(value);
                    ProducerRecord record = ProducerRecord.of(
                            new TopicPartition(NAME, partition), key.getBytes(StandardCharsets.UTF_8), value);
                    sends.add(producer.send(record)
                            .thenAccept(sent -> newest.put(key, new Stored(sent.offset(), ByteBuffer.wrap(value)))));
                }
                sends.forEach(CompletableFuture::join);
            }
        } catch (CompletionException failure) {
            throw new FaultException(
                    NAME + "-" + partition + " did not accept a record: " + failure.getCause(), failure);
        }
    }

    /** @throws FaultException if a partition does not serve an acknowledged record, or accepts no more writes */
    void verify(Duration timeout) {
        for (int partition : acknowledged.keySet()) {
            verify(partition, timeout);
            fillSegment(partition);
        }
    }

    private void verify(int partition, Duration timeout) {
        Map<String, Stored> expected = Objects.requireNonNull(acknowledged.get(partition));
        Map<String, Stored> read = new HashMap<>();
        try (Consumer consumer = client.consumer()) {
            consumer.assign(List.of(new TopicPartition(NAME, partition)));
            FaultContext.await(
                    timeout,
                    "the last acknowledged record of each key of " + NAME + "-" + partition,
                    () -> {
                        for (ConsumerRecord record : consumer.poll(POLL)) {
                            read.put(
                                    new String(Objects.requireNonNull(record.key()), StandardCharsets.UTF_8),
                                    new Stored(
                                            record.offset(), ByteBuffer.wrap(Objects.requireNonNull(record.value()))));
                        }
                        return read.equals(expected);
                    },
                    () -> "read " + read + ", expected " + expected);
        }
    }
}
