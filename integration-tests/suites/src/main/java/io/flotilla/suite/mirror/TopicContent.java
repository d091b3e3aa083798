package io.flotilla.suite.mirror;

import io.flotilla.cluster.Brokers;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A digest of everything that Kafka's consumer of committed records sees of a topic. A topic that does not exist has no partitions. */
record TopicContent(Map<Integer, Partition> partitions) {
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);

    /** @param digest of offsets, keys, values, headers, timestamps and their types */
    record Partition(long startOffset, long endOffset, long recordCount, long digest) {
        private Partition with(ConsumerRecord<byte[], byte[]> record) {
            long next = digest;
            for (long field : new long[] {
                record.offset(),
                record.timestamp(),
                record.timestampType().id,
                Arrays.hashCode(record.key()),
                Arrays.hashCode(record.value()),
                Arrays.hashCode(record.headers().toArray())
            }) {
                next = Long.rotateLeft(next, 17) * 0x9E3779B97F4A7C15L + field;
            }
            return new Partition(startOffset, endOffset, recordCount + 1, next);
        }
    }

    static TopicContent read(Brokers cluster, String topic) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "allow.auto.create.topics",
                false,
                "fetch.max.wait.ms",
                50);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> all = consumer.partitionsFor(topic).stream()
                    .map(one -> new TopicPartition(topic, one.partition()))
                    .toList();
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            Map<Integer, Partition> partitions = new TreeMap<>();
            consumer.assign(all);
            consumer.beginningOffsets(all).forEach((partition, start) -> {
                consumer.seek(partition, start);
                partitions.put(
                        partition.partition(), new Partition(start, Objects.requireNonNull(ends.get(partition)), 0, 0));
            });
            long beganNanos = System.nanoTime();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                MirrorHarness.require(
                        System.nanoTime() - beganNanos < READ_TIMEOUT.toNanos(), "a consumer did not reach " + ends);
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> partitions.computeIfPresent(
                                record.partition(), (number, before) -> before.with(record)));
            }
            return new TopicContent(partitions);
        }
    }

    long recordCount() {
        return partitions.values().stream().mapToLong(Partition::recordCount).sum();
    }
}
