package io.flotilla.transactions;

import static io.flotilla.transactions.Records.PATIENCE;
import static io.flotilla.transactions.Records.POLL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.embedded.EmbeddedCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's Java client, with each of the two protocols. */
@ParameterizedClass(name = "transaction.version={0}")
@ValueSource(ints = {1, 2})
@SuppressWarnings("FutureReturnValueIgnored") // a commit waits for its records
class KafkaTransactionsTest {
    @SuppressWarnings("NullAway.Init") // set before each protocol's tests
    private static EmbeddedCluster cluster;

    @Parameter
    int version;

    private final Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    private String name = "";
    private TopicPartition first = new TopicPartition("", 0);

    @BeforeParameterizedClassInvocation
    static void start(int version) throws IOException {
        cluster = EmbeddedCluster.startTemporary(
                1, Map.of("transaction.version", Integer.toString(version), "group.initial.rebalance.delay.ms", "0"));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void createTopic(TestInfo test) throws Exception {
        name = test.getTestMethod().orElseThrow().getName();
        first = new TopicPartition(name, 0);
        admin.createTopics(List.of(new NewTopic(name, 2, (short) 1).configs(Map.of("compression.type", "zstd"))))
                .all()
                .get();
    }

    @AfterEach
    void close() {
        admin.close();
    }

    private KafkaProducer<String, String> producer() {
        var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "transactional.id", name),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private KafkaConsumer<String, String> consumer(String isolation) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "group.id",
                        name,
                        "isolation.level",
                        isolation,
                        "enable.auto.commit",
                        "false",
                        "auto.offset.reset",
                        "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private void begin(KafkaProducer<String, String> producer, String value) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(name, 0, null, value));
        producer.send(new ProducerRecord<>(name, 1, null, value));
        producer.flush();
    }

    private void awaitValues(String isolation, long end, String... expected) {
        try (var consumer = consumer(isolation)) {
            consumer.assign(List.of(first));
            consumer.seek(first, 0);
            List<String> values = new ArrayList<>();
            await().atMost(PATIENCE).until(() -> {
                consumer.poll(POLL).forEach(record -> values.add(record.value()));
                return consumer.position(first) == end;
            });
            assertThat(values).containsExactly(expected);
            assertThat(consumer.endOffsets(List.of(first))).containsEntry(first, end);
        }
    }

    @Test
    void shouldServeEachIsolationLevelItsRecords() throws Exception {
        try (var producer = producer()) {
            begin(producer, "committed");
            producer.commitTransaction();
            begin(producer, "aborted");
            producer.abortTransaction();
            begin(producer, "open");

            awaitValues("read_committed", 4, "committed");
            awaitValues("read_uncommitted", 5, "committed", "aborted", "open");
            var described =
                    admin.describeTransactions(List.of(name)).description(name).get();
            assertThat(described.state()).isEqualTo(TransactionState.ONGOING);
            assertThat(described.producerEpoch()).isEqualTo(version == 2 ? 2 : 0);
            assertThat(described.topicPartitions()).hasSize(2);
            assertThat(admin.listTransactions().all().get())
                    .extracting(TransactionListing::transactionalId)
                    .contains(name);
        }
    }

    @Test
    void shouldFenceTheFormerProducerOfAnId() {
        try (var zombie = producer()) {
            begin(zombie, "zombie");

            try (var successor = producer()) {
                begin(successor, "successor");
                successor.commitTransaction();
            }

            assertThatThrownBy(zombie::commitTransaction).isInstanceOf(ProducerFencedException.class);
            awaitValues("read_committed", 4, "successor");
        }
    }

    @Test
    void shouldMakeAConsumerWaitForStagedOffsets() {
        try (var producer = producer();
                var member = consumer("read_committed")) {
            member.subscribe(List.of(name));
            await().atMost(PATIENCE)
                    .until(() ->
                            member.poll(POLL).isEmpty() && member.assignment().size() == 2);
            begin(producer, "a");
            producer.sendOffsetsToTransaction(Map.of(first, new OffsetAndMetadata(7)), member.groupMetadata());
            producer.commitTransaction();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(first, new OffsetAndMetadata(9)), member.groupMetadata());

            assertThatThrownBy(() -> member.committed(Set.of(first), Duration.ofMillis(300)))
                    .isInstanceOf(TimeoutException.class);
            producer.abortTransaction();

            assertThat(member.committed(Set.of(first))).containsEntry(first, new OffsetAndMetadata(7));
        }
    }

    @Test
    void shouldAbortAllPartitionsWhenAnOperatorAbortsOne() throws Exception {
        try (var producer = producer()) {
            begin(producer, "a");
            TopicPartition second = new TopicPartition(name, 1);
            ProducerState open = admin.describeProducers(List.of(second))
                    .partitionResult(second)
                    .get()
                    .activeProducers()
                    .get(0);
            assertThat(open.currentTransactionStartOffset()).hasValue(0);

            admin.abortTransaction(new AbortTransactionSpec(second, open.producerId(), (short) open.producerEpoch(), 0))
                    .all()
                    .get();

            awaitValues("read_committed", 2);
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(ProducerFencedException.class);
        }
    }
}
