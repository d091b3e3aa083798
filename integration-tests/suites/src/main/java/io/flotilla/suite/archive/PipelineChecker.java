package io.flotilla.suite.archive;

import io.flotilla.cluster.ProcessCluster;
import io.flotilla.simulation.storage.Violation;
import io.flotilla.suite.kafka.TextClient;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Checks the topics and the group of a {@link Pipeline} that is not running. Every check throws a {@link Violation}. */
final class PipelineChecker {
    private final Map<TopicPartition, Long> counts = new HashMap<>();

    /** Reads everything, and checks that it is a state that the pipeline can have been in. */
    PipelineChecker(ProcessCluster cluster) {
        try (TextClient client = new TextClient(cluster)) {
            List.of(Pipeline.INPUT, Pipeline.OUTPUT, Pipeline.AUDIT)
                    .forEach(topic -> client.read(topic).forEach(this::count));
            checkTable(client.read(Pipeline.TABLE.topic()));
        }
        Map<TopicPartition, OffsetAndMetadata> offsets;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            offsets = admin.listConsumerGroupOffsets(Pipeline.GROUP)
                    .partitionsToOffsetAndMetadata()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        for (TopicPartition input : Pipeline.partitionsOf(Pipeline.INPUT)) {
            long output = countOf(new TopicPartition(Pipeline.OUTPUT, input.partition()));
            long audit = countOf(new TopicPartition(Pipeline.AUDIT, input.partition()));
            long offset = Optional.ofNullable(offsets.get(input))
                    .map(OffsetAndMetadata::offset)
                    .orElse(0L);
            if (output != audit || output != offset || offset > countOf(input)) {
                throw new Violation("a transaction is torn: " + input + " has " + countOf(input)
                        + " records, its group has processed " + offset + ", the output has " + output
                        + " and the audit " + audit);
            }
        }
    }

    private void count(ConsumerRecord<String, String> record) {
        TopicPartition partition = new TopicPartition(record.topic(), record.partition());
        long expected = counts.merge(partition, 1L, Long::sum) - 1;
        if (Pipeline.numberOf(record) != expected) {
            throw new Violation(
                    "a reader got " + Pipeline.numberOf(record) + " instead of " + expected + " from " + partition);
        }
    }

    private void checkTable(List<ConsumerRecord<String, String>> records) {
        Map<String, Long> latest = new HashMap<>();
        records.forEach(record -> latest.put(record.key(), Pipeline.numberOf(record)));
        long count =
                latest.values().stream().mapToLong(number -> number + 1).max().orElse(0);
        Set<Long> expected = LongStream.range(Math.max(0, count - Pipeline.TABLE_KEYS), count)
                .boxed()
                .collect(Collectors.toSet());
        if (!expected.equals(Set.copyOf(latest.values()))) {
            throw new Violation("the table after " + count + " records is " + latest);
        }
        counts.put(Pipeline.TABLE, count);
    }

    private long countOf(TopicPartition partition) {
        return counts.getOrDefault(partition, 0L);
    }

    /** Returns the number that each partition continues with. */
    Map<TopicPartition, Long> counts() {
        return Map.copyOf(counts);
    }

    void requireAllBefore(Instant time, Progress progress) {
        for (String topic : List.of(Pipeline.INPUT, Pipeline.OUTPUT, Pipeline.TABLE.topic())) {
            for (TopicPartition partition : Pipeline.partitionsOf(topic)) {
                if (countOf(partition) < progress.before(partition, time)) {
                    throw new Violation("records are lost: " + partition + " has " + countOf(partition) + ", and "
                            + progress.before(partition, time) + " were acknowledged before " + time);
                }
            }
        }
    }
}
