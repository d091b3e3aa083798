package io.flotilla.suite.security;

import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.port.kafka.KafkaClientFactory;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.suite.kafka.KafkaCluster;
import io.flotilla.suite.security.ThroughputProbe.Speeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

/** A cluster of Apache Kafka whose clients and followers use TLS, for comparison. The caller closes it. */
final class KafkaWithTls implements AutoCloseable {
    private final KafkaCluster cluster;
    private final Path trustStore;

    private KafkaWithTls(KafkaCluster cluster, Path trustStore) {
        this.cluster = cluster;
        this.trustStore = trustStore;
    }

    /** Starts as many brokers as {@code model} has, all with the certificate of its first one. */
    static KafkaWithTls start(Path directory, SecuredCluster model) throws IOException {
        Path first = model.keys.resolve("broker-1");
        Path trustStore = model.keys.resolve("ca.pem");
        Path keyStore = Files.writeString(
                model.keys.resolve("kafka.pem"),
                Files.readString(first.resolve("broker.key")) + Files.readString(first.resolve("broker.pem")));
        Map<String, String> settings = Map.of(
                "listener.security.protocol.map", "PLAINTEXT:SSL,CONTROLLER:PLAINTEXT", // by the listeners' names
                "inter.broker.listener.name", "PLAINTEXT",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location", keyStore.toString(),
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", trustStore.toString(),
                "log.segment.delete.delay.ms", "1000");
        int brokers = model.cluster.brokerIds().size();
        return new KafkaWithTls(
                KafkaCluster.start(new KafkaCluster.Settings(brokers, directory, SecuredCluster.HEAP_MIB, settings)),
                trustStore);
    }

    /** Writes and reads a new topic with Kafka's client, and deletes it. */
    Speeds measure(int partitions, Duration writing) {
        int replicas = cluster.brokerIds().size();
        Topic topic = new Topic("speed-" + UUID.randomUUID(), partitions, replicas, Map.of());
        try (ClientPort client = new KafkaClientFactory()
                .withSecurity(Map.of(
                        "security.protocol", "SSL",
                        "ssl.truststore.type", "PEM",
                        "ssl.truststore.location", trustStore.toString()))
                .connect(cluster.bootstrapServers(), SecuredCluster.TIMEOUT)) {
            client.admin().create(topic.name(), partitions, replicas, Map.of()).get();
            Speeds speeds = ThroughputProbe.measure(client, topic, writing, Duration.ZERO);
            client.admin().delete(topic.name()).get();
            return speeds;
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
