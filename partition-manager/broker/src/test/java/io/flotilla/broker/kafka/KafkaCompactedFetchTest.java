package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.embedded.EmbeddedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fetch of Kafka's Java consumer that waits for more bytes while the partition is compacted. */
@Tag("long")
class KafkaCompactedFetchTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int SEGMENT_BYTES = 65_536;
    private static final int ABORTED = 12;
    private static final int COMMITTED = 12;

    @Test
    void shouldReturnEveryCommittedRecordAfterTheAbortMarkerIsRemoved() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.startTemporary(1, Map.of("log.cleaner.backoff.ms", "100"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrapServers(), "transactional.id", "writer"),
                        new StringSerializer(),
                        new StringSerializer());
                var waiting = consumer(cluster, "read_committed", 2_000_000, 8_000);
                var probe = consumer(cluster, "read_uncommitted", 1, 10)) {
            admin.createTopics(List.of(new NewTopic("t", 1, (short) 1)
                            .configs(Map.of("segment.bytes", "" + SEGMENT_BYTES, "min.cleanable.dirty.ratio", "0"))))
                    .all()
                    .get();
            abortOverSeveralSegments(producer);
            waiting.assign(List.of(PARTITION));
            waiting.seek(PARTITION, 0);
            assertThat(waiting.endOffsets(List.of(PARTITION))).isNotEmpty();
            assertThat(waiting.poll(Duration.ofMillis(500))).isEmpty();

            compact(admin, probe);
            producer.beginTransaction();
            for (int n = 0; n < COMMITTED; n++) {
                producer.send(new ProducerRecord<>("t", "committed-" + n, "")).get();
            }
            producer.commitTransaction();

            List<String> keys = new ArrayList<>();
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                waiting.poll(Duration.ofMillis(100)).forEach(record -> keys.add(record.key()));
                return waiting.position(PARTITION) > ABORTED + COMMITTED + 4;
            });
            assertThat(keys).hasSize(2 + COMMITTED).noneMatch(key -> key.startsWith("aborted"));
        }
    }

    /** Two committed records close the segment of the abort marker. */
    private static void abortOverSeveralSegments(KafkaProducer<String, String> producer) throws Exception {
        String large = "x".repeat(SEGMENT_BYTES / 2);
        producer.initTransactions();
        producer.beginTransaction();
        for (int n = 0; n < ABORTED; n++) {
            producer.send(new ProducerRecord<>("t", "aborted-" + n, large)).get();
        }
        producer.abortTransaction();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("t", "first", large)).get();
        producer.send(new ProducerRecord<>("t", "second", large)).get();
        producer.commitTransaction();
    }

    private static void compact(Admin admin, KafkaConsumer<String, String> probe) throws Exception {
        var policy = new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "t"), List.of(policy)))
                .all()
                .get();
        probe.assign(List.of(PARTITION));
        await().atMost(PATIENCE).pollInSameThread().until(() -> {
            probe.seek(PARTITION, 0);
            return probe.poll(PATIENCE).iterator().next().key().equals("first");
        });
    }

    private static KafkaConsumer<String, String> consumer(
            EmbeddedCluster cluster, String isolation, int bytesMin, int waitMillis) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "isolation.level",
                        isolation,
                        "fetch.min.bytes",
                        bytesMin,
                        "fetch.max.wait.ms",
                        waitMillis),
                new StringDeserializer(),
                new StringDeserializer());
    }
}
