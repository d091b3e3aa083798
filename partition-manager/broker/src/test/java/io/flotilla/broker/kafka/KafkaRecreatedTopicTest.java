package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Group members whose topic is deleted and created again. */
class KafkaRecreatedTopicTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(20);

    private static EmbeddedCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = EmbeddedCluster.start(
                new EmbeddedSettings(1, directory, 0, Map.of("group.consumer.heartbeat.interval.ms", "100")));
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static void create(String topic, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)))
                .all()
                .get();
    }

    private static void delete(String topic) throws Exception {
        admin.deleteTopics(List.of(topic)).all().get();
    }

    private static void produce(String topic, String... values) throws Exception {
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, 0, null, value)).get();
            }
        }
    }

    private static Consumer<String, String> subscriber(String topic, boolean autoCommit) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "group.id",
                topic,
                "group.protocol",
                "consumer",
                "auto.offset.reset",
                "earliest",
                "allow.auto.create.topics",
                false,
                "enable.auto.commit",
                autoCommit);
        Consumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private static void pollUntilAssigned(Consumer<String, String> consumer, int count) {
        await().atMost(PATIENCE).pollInSameThread().until(() -> {
            consumer.poll(POLL);
            return consumer.assignment().size() == count;
        });
    }

    private static void pollUntilRead(Consumer<String, String> consumer, String value) {
        List<String> values = new ArrayList<>();
        await().atMost(PATIENCE).pollInSameThread().until(() -> {
            consumer.poll(POLL).forEach(record -> values.add(record.value()));
            return values.contains(value);
        });
    }

    @Test
    void shouldReadOnWithAutomaticCommits() throws Exception {
        create("recreated", 1);
        produce("recreated", "old", "older");
        try (Consumer<String, String> consumer = subscriber("recreated", true)) {
            pollUntilRead(consumer, "older");

            delete("recreated");
            create("recreated", 1);
            produce("recreated", "1", "2", "new"); // it may continue at the offset that it had reached

            pollUntilRead(consumer, "new");
        }
    }

    @Test
    void shouldReadOnIfTheRevocationArrivesBeforeAFetchHasFailed() throws Exception {
        create("paused", 1);
        produce("paused", "old");
        try (Consumer<String, String> consumer = subscriber("paused", true)) {
            pollUntilRead(consumer, "old");
            consumer.pause(consumer.assignment()); // no fetch makes it refresh its metadata
            produce("paused", "ends the fetch that is still waiting");

            delete("paused");
            pollUntilAssigned(consumer, 0);
            create("paused", 1);
            produce("paused", "new");

            pollUntilRead(consumer, "new");
        }
    }

    @Test
    void shouldDropALeaderEpochFromAMembersCommitOnlyIfItMayBeThatOfADeletedTopic() throws Exception {
        TopicPartition ahead = new TopicPartition("epochs", 0);
        TopicPartition behind = new TopicPartition("epochs", 1);
        TopicPartition other = new TopicPartition("original", 0);
        create("original", 1);
        create("epochs", 2);
        delete("epochs");
        create("epochs", 2);
        try (Consumer<String, String> consumer = subscriber("epochs", false)) {
            pollUntilAssigned(consumer, 2);
            OffsetAndMetadata reached = new OffsetAndMetadata(0, Optional.of(0), "");
            OffsetAndMetadata unreached = new OffsetAndMetadata(1, Optional.of(50), "");

            consumer.commitSync(Map.of(ahead, unreached, behind, reached, other, unreached));

            assertThat(consumer.committed(Set.of(ahead, behind, other)))
                    .containsEntry(ahead, new OffsetAndMetadata(1))
                    .containsEntry(behind, reached)
                    .containsEntry(other, unreached);
        }
    }
}
