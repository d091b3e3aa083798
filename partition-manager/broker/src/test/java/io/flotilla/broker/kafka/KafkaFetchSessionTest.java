package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchPartition;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchTopic;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.ForgottenTopic;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.PartitionData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Incremental fetches from a real broker. */
class KafkaFetchSessionTest {
    private static final int VERSION = 11;
    private static final int PARTITIONS = 3;

    private static EmbeddedCluster cluster;
    private static Admin admin;
    private static Producer<String, String> producer;

    private final String topic = UUID.randomUUID().toString();
    private WireKafka client;
    private int sessionId;
    private int epoch;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = EmbeddedCluster.start(new EmbeddedSettings(1, directory, 0, Map.of()));
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
        admin = Admin.create(settings);
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    @AfterAll
    static void stop() {
        producer.close();
        admin.close();
        cluster.close();
    }

    @BeforeEach
    void openSession() throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1)))
                .all()
                .get();
        client = new WireKafka(cluster.brokers().get(0).kafka().orElseThrow());

        assertThat(fetch(request(0, at(0, 0), at(1, 0), at(2, 0)))).hasSize(PARTITIONS);
        assertThat(sessionId).isPositive();
    }

    @AfterEach
    void disconnect() throws IOException {
        client.close();
    }

    private static FetchPartition at(int partition, long offset) {
        return new FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(1 << 20);
    }

    private FetchRequestData request(int waitMillis, FetchPartition... changed) {
        return new FetchRequestData()
                .setSessionId(sessionId)
                .setSessionEpoch(epoch++)
                .setMinBytes(1)
                .setMaxWaitMs(waitMillis)
                .setTopics(List.of(new FetchTopic().setTopic(topic).setPartitions(List.of(changed))));
    }

    private List<PartitionData> fetch(FetchRequestData request) throws IOException {
        client.send(request, VERSION);
        return receive();
    }

    private List<PartitionData> receive() throws IOException {
        FetchResponseData response = client.receive(new FetchResponseData(), VERSION);
        assertThat(response.errorCode()).isZero();
        sessionId = response.sessionId();
        return response.responses().stream()
                .flatMap(each -> each.partitions().stream())
                .toList();
    }

    private static List<Integer> withRecords(List<PartitionData> partitions) {
        return partitions.stream()
                .filter(data -> data.records().sizeInBytes() > 0)
                .map(PartitionData::partitionIndex)
                .toList();
    }

    private void write(int partition) throws Exception {
        producer.send(new ProducerRecord<>(topic, partition, "key", "value")).get();
    }

    @Test
    void shouldReturnOnlyThePartitionThatGetsARecordDuringTheWait() throws Exception {
        assertThat(fetch(request(0))).isEmpty();
        client.send(request(60_000), VERSION);
        write(1);

        List<PartitionData> changed = receive();

        assertThat(changed).hasSize(1);
        assertThat(withRecords(changed)).containsExactly(1);
        assertThat(withRecords(fetch(request(0))))
                .as("the offset has not moved")
                .containsExactly(1);
        assertThat(fetch(request(0, at(1, 1)))).isEmpty();
    }

    @Test
    void shouldTakeTurnsWhenAResponseHasRoomForOneBatch() throws Exception {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            write(partition);
        }
        List<Integer> served = new ArrayList<>();
        for (int round = 0; round < 2 * PARTITIONS; round++) {
            served.addAll(withRecords(fetch(request(0).setMaxBytes(1))));
        }

        assertThat(served).containsExactly(0, 1, 2, 0, 1, 2);
    }

    @Test
    void shouldNotReturnAForgottenPartition() throws Exception {
        write(0);

        assertThat(fetch(request(0)
                        .setForgottenTopicsData(
                                List.of(new ForgottenTopic().setTopic(topic).setPartitions(List.of(0))))))
                .isEmpty();
    }

    @Test
    void shouldReportADeletedTopicInEveryResponse() throws Exception {
        admin.deleteTopics(List.of(topic)).all().get();

        for (int round = 0; round < 2; round++) {
            assertThat(fetch(request(0)))
                    .map(data -> Errors.forCode(data.errorCode()))
                    .hasSize(PARTITIONS)
                    .containsOnly(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
    }
}
