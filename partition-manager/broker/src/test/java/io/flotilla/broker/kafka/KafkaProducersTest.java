package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.Broker;
import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.broker.grpc.WireClient;
import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchPartition;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchTopic;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData;
import io.flotilla.thirdparty.kafka.common.message.InitProducerIdRequestData;
import io.flotilla.thirdparty.kafka.common.message.InitProducerIdResponseData;
import io.flotilla.thirdparty.kafka.common.message.ProduceResponseData;
import io.flotilla.thirdparty.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import io.flotilla.thirdparty.kafka.common.record.internal.MemoryRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of the batches of Kafka's producers, on three brokers. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KafkaProducersTest {
    private static final Duration PATIENCE = Duration.ofSeconds(40);
    /** The Produce version of kafkajs and aiokafka. */
    private static final int OLD = 7;

    private static final int NEW = 12;

    private static EmbeddedCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = EmbeddedCluster.start(new EmbeddedSettings(3, directory, 0));
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @Test
    void shouldLetAProducerContinueInARecreatedTopicWithoutANewEpoch() throws Exception {
        TopicPartition partition = create("recreated", Map.of());
        try (Producer<String, String> producer = producer(Map.of("batch.size", 1))) {
            producer.send(new ProducerRecord<>("recreated", "old")).get();
            ProducerState before = producersOf(partition, leaderOf("recreated")).get(0);
            admin.deleteTopics(List.of("recreated")).all().get();
            await().atMost(PATIENCE).ignoreExceptions().until(() -> create("recreated", Map.of()) != null);

            List<String> values =
                    IntStream.range(0, 20).mapToObj(Integer::toString).toList();
            values.stream()
                    .map(value -> producer.send(new ProducerRecord<>("recreated", value)))
                    .toList()
                    .get(19)
                    .get();

            assertThat(read(partition, 20)).extracting(ConsumerRecord::value).isEqualTo(values);
            assertThat(producersOf(partition, leaderOf("recreated")))
                    .singleElement()
                    .satisfies(after -> {
                        assertThat(after.producerId()).isEqualTo(before.producerId());
                        assertThat(after.producerEpoch()).isEqualTo(before.producerEpoch());
                        assertThat(after.lastSequence()).isEqualTo(20);
                    });
        }
    }

    @Test
    void shouldNotStoreABatchOfAnUnknownProducerAheadOfAFailedOne() throws Exception {
        create("unknown", Map.of());
        ByteBuffer damaged =
                ByteBuffer.allocate(batch(1, 5).remaining()).put(batch(1, 5)).flip();
        damaged.put(damaged.limit() - 2, (byte) 9);
        try (WireKafka wire = toLeaderOf("unknown")) {
            assertThat(errorOf(produce(wire, "unknown", OLD, damaged))).isEqualTo(Errors.CORRUPT_MESSAGE);
            assertThat(errorOf(produce(wire, "unknown", OLD, batch(1, 6)))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

            assertThat(produce(wire, "unknown", OLD, batch(1, 5)).baseOffset()).isZero();
            assertThat(produce(wire, "unknown", OLD, batch(1, 6)).baseOffset()).isOne();
            assertThat(errorOf(produce(wire, "unknown", OLD, batch(1, 4))))
                    .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        }
    }

    @Test
    void shouldLetAnUnknownProducerBeginWithABatchOfSeveralEntries() throws Exception {
        create("large", Map.of("max.message.bytes", "4000000"));
        BatchBuilder large = new BatchBuilder(Compression.NONE, 4_000_000);
        assertThat(large.tryAppend(1, null, new byte[3_000_000], List.of())).isTrue();

        try (WireKafka wire = toLeaderOf("large")) {
            assertThat(produce(wire, "large", OLD, large.build(1, (short) 0, 5)).baseOffset())
                    .isZero();
        }
    }

    @Test
    @Order(Integer.MAX_VALUE) // afterward leaders move back, which the other tests' raw requests do not follow
    void shouldKeepTheLogAppendTimeAndTheOrderOfProducersThroughAFailover() throws Exception {
        TopicPartition partition = create("stamped", Map.of("message.timestamp.type", "LogAppendTime"));
        long began = System.currentTimeMillis();
        long stamp;
        try (WireKafka wire = toLeaderOf("stamped")) {
            stamp = produce(wire, "stamped", NEW, batch(1, 0)).logAppendTimeMs();
        }
        int former = leaderOf("stamped");

        cluster.kill(former);
        await().atMost(PATIENCE).until(() -> leaderOf("stamped") != former);
        try (WireKafka wire = toLeaderOf("stamped")) {
            assertThat(produce(wire, "stamped", NEW, batch(1, 0)).logAppendTimeMs())
                    .isEqualTo(stamp);
            assertThat(errorOf(produce(wire, "stamped", NEW, batch(2, 9))))
                    .as("an earlier batch may be in flight to the former leader")
                    .isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
            assertThat(produce(wire, "stamped", NEW, batch(2, 9)).baseOffset()).isOne();
        } finally {
            cluster.restart(former);
        }

        assertThat(stamp).isGreaterThanOrEqualTo(began);
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> producersOf(partition, former).size() == 2);
        assertThat(producersOf(partition, former).get(0).lastTimestamp()).isEqualTo(stamp);
    }

    @Test
    void shouldShowTheLogAppendTimeToProducersConsumersAndOffsetQueries() throws Exception {
        TopicPartition partition = create("timed", Map.of("message.timestamp.type", "LogAppendTime"));
        long began = System.currentTimeMillis();
        RecordMetadata sent;
        try (Producer<String, String> producer = producer(Map.of("compression.type", "lz4"))) {
            sent = producer.send(new ProducerRecord<>("timed", 0, 5L, "k", "v")).get();
        }

        ConsumerRecord<String, String> read = read(partition, 1).get(0);
        var found = admin.listOffsets(Map.of(partition, OffsetSpec.forTimestamp(began)))
                .partitionResult(partition)
                .get();

        assertThat(sent.timestamp())
                .isGreaterThanOrEqualTo(began)
                .isEqualTo(read.timestamp())
                .isEqualTo(found.timestamp());
        assertThat(read.timestampType()).isEqualTo(TimestampType.LOG_APPEND_TIME);
    }

    @Test
    void shouldStoreTheBatchesOfBothListenersInTheCodecOfTheTopic() throws Exception {
        TopicPartition partition = create("packed", Map.of("compression.type", "zstd", "compression.zstd.level", "9"));
        try (Producer<String, String> producer = producer(Map.of("compression.type", "gzip"));
                WireClient grpc = new WireClient(leading("packed"))) {
            producer.send(new ProducerRecord<>("packed", "a")).get();
            grpc.append(WireClient.partition("packed", 0), "b");
        }

        assertThat(read(partition, 2)).extracting(ConsumerRecord::value).containsExactly("a", "b");
        assertThat(RecordBatch.in(fetch("packed")))
                .extracting(RecordBatch::compression)
                .containsExactly(Compression.ZSTD, Compression.ZSTD);
    }

    @Test
    void shouldFailExactlyTheInvalidRecordsOfABatchWithTheirOwnErrors() throws Exception {
        create("checked", Map.of("cleanup.policy", "compact", "message.timestamp.before.max.ms", "3600000"));
        try (Producer<String, String> producer = producer(Map.of("linger.ms", 60_000))) {
            Future<RecordMetadata> valid = producer.send(new ProducerRecord<>("checked", "k", "v"));
            Future<RecordMetadata> keyless = producer.send(new ProducerRecord<>("checked", "v"));
            producer.flush();
            Future<RecordMetadata> old = producer.send(new ProducerRecord<>("checked", 0, 5L, "k", "v"));
            producer.flush();

            assertThatThrownBy(valid::get).hasMessageContaining("part of a batch");
            assertThatThrownBy(keyless::get)
                    .hasCauseInstanceOf(InvalidRecordException.class)
                    .hasMessageContaining("record 1");
            assertThatThrownBy(old::get).hasCauseInstanceOf(InvalidTimestampException.class);
        }
    }

    @Test
    void shouldFindTheOneBatchOfARequestAsKafkaDoes() throws Exception {
        create("framed", Map.of());
        int size = batch(1, 0).remaining();
        ByteBuffer two =
                ByteBuffer.allocate(2 * size).put(batch(1, 0)).put(batch(1, 1)).flip();
        try (WireKafka wire = toLeaderOf("framed")) {
            assertThat(errorOf(produce(wire, "framed", NEW, two))).isEqualTo(Errors.INVALID_RECORD);
            assertThat(errorOf(produce(wire, "framed", NEW, two.slice(0, size - 1))))
                    .isEqualTo(Errors.INVALID_RECORD);
            assertThat(errorOf(produce(wire, "missing", NEW, two))).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
            assertThat(produce(wire, "framed", NEW, two.slice(0, size + 20)).baseOffset())
                    .isZero();
        }
    }

    @Test
    void shouldRefuseAProducerIdWithoutAnEpoch() throws IOException {
        var request = new InitProducerIdRequestData().setTransactionalId(null).setProducerId(5);
        try (WireKafka wire = new WireKafka(cluster.brokers().get(0).kafka().orElseThrow())) {
            assertThat(((InitProducerIdResponseData) wire.ask(request, 4)).errorCode())
                    .isEqualTo(Errors.INVALID_REQUEST.code());
        }
    }

    private static TopicPartition create(String topic, Map<String, String> config) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 3).configs(config)))
                .all()
                .get();
        return new TopicPartition(topic, 0);
    }

    private static int leaderOf(String topic) {
        return await().atMost(PATIENCE)
                .until(() -> cluster.leaderOf(topic, 0), OptionalInt::isPresent)
                .orElseThrow();
    }

    private static Broker leading(String topic) {
        int leader = leaderOf(topic);
        return cluster.brokers().stream()
                .filter(broker -> broker.nodeId() == leader)
                .findFirst()
                .orElseThrow();
    }

    private static WireKafka toLeaderOf(String topic) throws IOException {
        return new WireKafka(leading(topic).kafka().orElseThrow());
    }

    private static List<ProducerState> producersOf(TopicPartition partition, int broker) throws Exception {
        return admin.describeProducers(List.of(partition), new DescribeProducersOptions().brokerId(broker))
                .partitionResult(partition)
                .get()
                .activeProducers();
    }

    private static Producer<String, String> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", cluster.bootstrapServers());
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    private static List<ConsumerRecord<String, String>> read(TopicPartition partition, int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers(), "fetch.max.wait.ms", 50);
        try (Consumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (records.size() < count && System.nanoTime() < deadline) {
                consumer.poll(Duration.ofSeconds(1)).forEach(records::add);
            }
        }
        return records;
    }

    private static ByteBuffer fetch(String topic) throws IOException {
        var request = new FetchRequestData()
                .setTopics(List.of(new FetchTopic()
                        .setTopic(topic)
                        .setPartitions(List.of(new FetchPartition().setPartitionMaxBytes(1 << 20)))));
        try (WireKafka wire = toLeaderOf(topic)) {
            var response = (FetchResponseData) wire.ask(request, 11);
            return ((MemoryRecords)
                            response.responses().get(0).partitions().get(0).records())
                    .buffer();
        }
    }

    private static PartitionProduceResponse produce(WireKafka wire, String topic, int version, ByteBuffer records)
            throws IOException {
        var response = (ProduceResponseData) wire.ask(WireKafka.produce(topic, -1, records), version);
        return response.responses().iterator().next().partitionResponses().get(0);
    }

    private static Errors errorOf(PartitionProduceResponse response) {
        return Errors.forCode(response.errorCode());
    }

    private static ByteBuffer batch(long producerId, int sequence) {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, 1_000);
        assertThat(builder.tryAppend(1_000, null, new byte[] {1}, List.of())).isTrue();
        return builder.build(producerId, (short) 0, sequence);
    }
}
