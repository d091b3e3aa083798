package io.flotilla.suite.mirror;

import io.flotilla.cluster.Brokers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A member of a consumer group, with Kafka's defaults, that collects what it reads. Closing it commits, as Kafka's consumer does. */
final class GroupReader implements AutoCloseable {
    private final KafkaConsumer<String, String> consumer;
    private final List<ConsumerRecord<String, String>> read;

    /** @param read receives the records */
    GroupReader(Brokers cluster, String group, String topic, List<ConsumerRecord<String, String>> read) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "group.id",
                group,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed");
        this.consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        this.read = read;
        consumer.subscribe(List.of(topic));
    }

    /** Polls once, and returns the number of all records so far. */
    int poll() {
        consumer.poll(Duration.ofMillis(100)).forEach(read::add);
        return read.size();
    }

    /** Commits, and returns the committed offsets by partition. */
    Map<Integer, Long> commit() {
        consumer.commitSync();
        return consumer.assignment().stream().collect(Collectors.toMap(TopicPartition::partition, consumer::position));
    }

    @Override
    public void close() {
        consumer.close();
    }
}
