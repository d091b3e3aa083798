package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.Broker;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.broker.ports.FreePorts;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.thirdparty.kafka.common.Uuid;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData;
import io.flotilla.thirdparty.kafka.common.message.FindCoordinatorRequestData;
import io.flotilla.thirdparty.kafka.common.message.FindCoordinatorResponseData;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData;
import io.flotilla.thirdparty.kafka.common.message.MetadataResponseData;
import io.flotilla.thirdparty.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import io.flotilla.thirdparty.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import io.flotilla.thirdparty.kafka.common.message.ProduceResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers have the listeners INSIDE and OUTSIDE, and all but the third have PARTIAL. */
class KafkaListenersTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final List<String> NAMES = List.of("INSIDE", "OUTSIDE", "PARTIAL");
    private static final MetadataRequestData ALL_TOPICS = new MetadataRequestData().setTopics(null);

    private static List<Integer> ports;
    private static EmbeddedCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        ports = FreePorts.ofProcess().find(9, Set.of());
        Map<String, String> common =
                Map.of("listener.security.protocol.map", "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,PARTIAL:PLAINTEXT");
        cluster = EmbeddedCluster.start(
                new EmbeddedSettings(3, directory, 0, common),
                node -> Map.of(
                        "listeners",
                        "INSIDE://" + at("INSIDE", node) + ",OUTSIDE://" + at("OUTSIDE", node)
                                + (node == 3 ? "" : ",PARTIAL://" + at("PARTIAL", node)),
                        "advertised.listeners",
                        "OUTSIDE://localhost:" + at("OUTSIDE", node).port()));
        for (int node = 1; node <= 3; node++) {
            HostPort address = at("OUTSIDE", node);
            await().atMost(PATIENCE).until(() -> metadata(address).brokers().size() == 3);
        }
        try (Admin admin = Admin.create(outside())) {
            admin.createTopics(List.of(new NewTopic("spread", 3, (short) 1)))
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static HostPort at(String listener, int node) {
        return new HostPort("127.0.0.1", ports.get(3 * NAMES.indexOf(listener) + node - 1));
    }

    private static Map<String, Object> outside() {
        return Map.of(
                "bootstrap.servers", at("OUTSIDE", 1).toString(),
                "group.id", "readers",
                "group.protocol", "consumer",
                "auto.offset.reset", "earliest");
    }

    private static MetadataResponseData metadata(HostPort address) throws IOException {
        try (WireKafka client = new WireKafka(address)) {
            return (MetadataResponseData) client.ask(ALL_TOPICS, 12);
        }
    }

    /** Waits until the first broker knows that the third leads a partition, and returns that partition. */
    private static int partitionOfTheThirdBroker() {
        return await().atMost(PATIENCE)
                .until(
                        () -> metadata(at("INSIDE", 1)).topics().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .filter(partition -> partition.leaderId() == 3)
                                .mapToInt(MetadataResponsePartition::partitionIndex)
                                .findFirst(),
                        OptionalInt::isPresent)
                .getAsInt();
    }

    @Test
    void shouldNameEachBrokerByTheListenerOfTheRequest() throws Exception {
        assertThat(metadata(at("INSIDE", 2)).brokers())
                .extracting(broker -> new HostPort(broker.host(), broker.port()))
                .containsExactly(at("INSIDE", 1), at("INSIDE", 2), at("INSIDE", 3));
        try (Admin admin = Admin.create(outside())) {
            assertThat(admin.describeCluster().nodes().get())
                    .extracting(Node::host, Node::port)
                    .containsExactlyInAnyOrder(
                            tuple("localhost", at("OUTSIDE", 1).port()),
                            tuple("localhost", at("OUTSIDE", 2).port()),
                            tuple("localhost", at("OUTSIDE", 3).port()));
        }
    }

    @Test
    void shouldNameTheCoordinatorByTheListenerOfTheRequest() {
        await().atMost(PATIENCE).untilAsserted(() -> {
            try (WireKafka client = new WireKafka(at("OUTSIDE", 2))) {
                var found = (FindCoordinatorResponseData) client.ask(new FindCoordinatorRequestData().setKey("g"), 3);

                assertThat(found.host()).isEqualTo("localhost");
                assertThat(found.port()).isEqualTo(at("OUTSIDE", found.nodeId()).port());
            }
        });
    }

    @Test
    void shouldHintAtTheLeaderByTheListenerOfTheRequest() throws IOException {
        int partition = partitionOfTheThirdBroker();
        Uuid topic = metadata(at("INSIDE", 1)).topics().find("spread").topicId();
        BatchBuilder batch = new BatchBuilder(Compression.NONE, 1_000);
        assertThat(batch.tryAppend(1_000, null, new byte[1], List.of())).isTrue();
        var produce = WireKafka.produce("spread", -1, batch.build(-1, (short) -1, -1));
        produce.topicData().iterator().next().partitionData().get(0).setIndex(partition);
        var fetch = new FetchRequestData()
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopicId(topic)
                        .setPartitions(List.of(new FetchRequestData.FetchPartition().setPartition(partition)))));

        try (WireKafka client = new WireKafka(at("OUTSIDE", 1))) {
            assertThat(((ProduceResponseData) client.ask(produce, 10)).nodeEndpoints())
                    .extracting(ProduceResponseData.NodeEndpoint::port)
                    .containsExactly(at("OUTSIDE", 3).port());
            assertThat(((FetchResponseData) client.ask(fetch, 16)).nodeEndpoints())
                    .extracting(FetchResponseData.NodeEndpoint::port)
                    .containsExactly(at("OUTSIDE", 3).port());
        }
    }

    @Test
    void shouldLeaveOutABrokerWithoutTheListener() throws IOException {
        int partition = partitionOfTheThirdBroker();

        MetadataResponseData metadata = metadata(at("PARTIAL", 1));

        assertThat(metadata.brokers())
                .extracting(MetadataResponseBroker::nodeId)
                .containsExactly(1, 2);
        MetadataResponsePartition unreachable =
                metadata.topics().find("spread").partitions().get(partition);
        assertThat(Errors.forCode(unreachable.errorCode())).isEqualTo(Errors.LISTENER_NOT_FOUND);
        assertThat(unreachable.leaderId()).isEqualTo(-1);
    }

    @Test
    void shouldServeAProducerAndAGroupThroughAFurtherListener() throws Exception {
        try (var producer = new KafkaProducer<>(outside(), new StringSerializer(), new StringSerializer())) {
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>("spread", partition, null, "to " + partition))
                        .get();
            }
        }

        List<String> read = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(outside(), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("spread"));
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
                return read.size() >= 3;
            });
        }

        assertThat(read).containsExactlyInAnyOrder("to 0", "to 1", "to 2");
    }

    @Test
    void shouldRefuseConnectionsWhileItLooksForItsCluster(@TempDir Path directory) throws IOException {
        List<Integer> free = FreePorts.ofProcess().find(4, Set.of());

        try (Broker starting = Broker.start(config(directory, free, 2))) {
            assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), free.get(2)).close())
                    .isInstanceOf(ConnectException.class);
            assertThat(starting.ready()).isNotDone();
        }
    }

    @Test
    void shouldServeAsSoonAsItIsReadyAndAgainOnTheSamePort(@TempDir Path directory) throws IOException {
        List<Integer> free = FreePorts.ofProcess().find(4, Set.of());
        HostPort further = new HostPort("127.0.0.1", free.get(3));

        for (int run = 0; run < 2; run++) {
            try (Broker broker = Broker.start(config(directory, free, 1))) {
                broker.awaitReady(PATIENCE);
                try (WireKafka client = new WireKafka(further)) {
                    assertThat(((MetadataResponseData) client.ask(ALL_TOPICS, 12)).brokers())
                            .extracting(MetadataResponseBroker::port)
                            .containsExactly(further.port());

                    broker.close(Duration.ZERO); // the side that closes first keeps the connection in TIME_WAIT

                    assertThat(client.isClosedByTheBroker()).isTrue();
                }
            }
            assertThatThrownBy(() -> new WireKafka(further).close()).isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void shouldNameATakenPortBeforeItLooksForItsCluster(@TempDir Path directory) throws IOException {
        List<Integer> free = FreePorts.ofProcess().find(4, Set.of());

        try (ServerSocket taken = new ServerSocket(free.get(3), 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> Broker.start(config(directory, free, 2)).close())
                    .hasMessageContaining("127.0.0.1:" + taken.getLocalPort() + " (setting listeners, PLAINTEXT)");
        }
    }

    /** Broker 1 forms a cluster by itself. Any other waits for a seed that never comes. */
    private static BrokerConfig config(Path directory, List<Integer> free, int node) {
        return BrokerConfig.of(Map.of(
                "node.id",
                Integer.toString(node),
                "data.dir",
                directory.toString(),
                "cluster.seeds",
                "1@127.0.0.1:" + (node == 1 ? free.get(0) : 1),
                "listeners",
                "GRPC://127.0.0.1:%d,INTERNAL://127.0.0.1:%d,KAFKA://127.0.0.1:%d,PLAINTEXT://127.0.0.1:%d"
                        .formatted(free.get(0), free.get(1), free.get(2), free.get(3))));
    }
}
