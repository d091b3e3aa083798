package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.embedded.EmbeddedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka's Java consumer, after other groups have filled the metadata. */
@Tag("long")
class KafkaFullGroupsTest {
    private static final int PARTITIONS = 25;
    private static final int GROUPS = 70;

    @Test
    void shouldLetAClassicMemberRebalanceAndCommit() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.startTemporary(
                        1, Map.of("offset.metadata.max.bytes", "32000", "group.initial.rebalance.delay.ms", "0"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
                var consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                cluster.bootstrapServers(),
                                "group.id",
                                "reader",
                                "enable.auto.commit",
                                "false"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            admin.createTopics(List.of(new NewTopic("t", PARTITIONS, (short) 1)))
                    .all()
                    .get();
            consumer.subscribe(List.of("t"));
            awaitGenerationAfter(consumer, 0);
            consumer.commitSync(offsets(""));
            commitToOthers(admin, "");
            assertThatThrownBy(() -> commitToOthers(admin, "x".repeat(32_000))).isInstanceOf(ExecutionException.class);

            consumer.enforceRebalance();
            awaitGenerationAfter(consumer, consumer.groupMetadata().generationId());
            consumer.commitSync(offsets(""));

            assertThatThrownBy(() -> consumer.commitSync(offsets("longer"))).isInstanceOf(KafkaException.class);
        }
    }

    private static void awaitGenerationAfter(KafkaConsumer<String, String> consumer, int generation) {
        await().atMost(Duration.ofSeconds(30)).pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(20));
            return consumer.groupMetadata().generationId() > generation
                    && consumer.assignment().size() == PARTITIONS;
        });
    }

    private static void commitToOthers(Admin admin, String metadata) throws Exception {
        for (int group = 0; group < GROUPS; group++) {
            admin.alterConsumerGroupOffsets("other-" + group, offsets(metadata))
                    .all()
                    .get();
        }
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(String metadata) {
        return IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(
                        number -> new TopicPartition("t", number), number -> new OffsetAndMetadata(0, metadata)));
    }
}
