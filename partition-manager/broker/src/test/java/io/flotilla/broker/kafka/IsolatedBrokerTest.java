package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.Broker;
import io.flotilla.broker.Page;
import io.flotilla.broker.embedded.ClusterCalls;
import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.broker.grpc.WireClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that clients reach stays cut off from the metadata leader. It has led the only partition. */
@Tag("long")
final class IsolatedBrokerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final EmbeddedCluster cluster;
    private final Broker controller;
    private final Broker isolated;

    IsolatedBrokerTest(@TempDir Path directory) throws IOException {
        cluster = EmbeddedCluster.start(new EmbeddedSettings(
                3, directory, 0, Map.of("broker.heartbeat.interval.ms", "500", "broker.session.timeout.ms", "3000")));
        controller = ClusterCalls.coordinator(cluster);
        isolated = cluster.brokers().get(controller.nodeId() % 3);
    }

    @BeforeEach
    void createTopic() throws Exception {
        List<Integer> replicas = List.of(isolated.nodeId(), controller.nodeId(), isolated.nodeId() % 3 + 1);
        try (Admin admin = Admin.create(settings(controller))) {
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, replicas))))
                    .all()
                    .get();
        }
        await().atMost(PATIENCE).until(() -> cluster.leaderOf("orders", 0).equals(OptionalInt.of(isolated.nodeId())));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void shouldTransferLeadershipsThatItCouldKeepWithTheThirdBroker() throws Exception {
        cluster.cut(isolated.nodeId(), controller.nodeId());
        try (Admin admin = Admin.create(settings(controller))) {
            await().atMost(PATIENCE)
                    .until(() -> admin.describeCluster().nodes().get().size() == 2);
        }

        try (Producer<String, String> producer = producer(controller)) {
            assertThat(append(producer)).isZero();
        }
    }

    @Test
    void shouldSendItsClientsToOtherBrokersAndReportWhy() throws Exception {
        try (Producer<String, String> producer = producer(isolated);
                Admin admin = Admin.create(settings(isolated));
                WireClient grpc = new WireClient(isolated)) {
            append(producer);

            cluster.cut(isolated.nodeId());

            admin.createTopics(List.of(new NewTopic("newer", 1, (short) 2)))
                    .all()
                    .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertThat(append(producer)).isEqualTo(1);
            assertThatThrownBy(() -> grpc.leaderOf("newer"))
                    .hasMessageContainingAll("UNAVAILABLE", "may be out of date");
            assertThat(Page.of(isolated, "/readyz").body()).contains("broker_isolated");
            assertThat(Page.of(isolated, "/healthz").status()).isEqualTo(200);
            assertThat(Page.of(isolated, "/metrics").value("flotilla_alarm{kind=\"broker_isolated\"}"))
                    .isOne();
        }

        cluster.heal(isolated.nodeId());

        await().atMost(PATIENCE).until(() -> Page.of(isolated, "/readyz").status() == 200);
    }

    private static Map<String, Object> settings(Broker bootstrap) {
        return Map.of(
                "bootstrap.servers",
                bootstrap.kafka().orElseThrow().toString(),
                "request.timeout.ms",
                20_000,
                "delivery.timeout.ms",
                30_000);
    }

    private static Producer<String, String> producer(Broker bootstrap) {
        return new KafkaProducer<>(settings(bootstrap), new StringSerializer(), new StringSerializer());
    }

    private static long append(Producer<String, String> producer) throws Exception {
        return producer.send(new ProducerRecord<>("orders", "value")).get().offset();
    }
}
