package io.flotilla.broker.embedded;

import static io.flotilla.broker.embedded.ClusterCalls.appendToLeader;
import static io.flotilla.broker.embedded.ClusterCalls.valuesAtLeader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.broker.Broker;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.ConfigException;
import io.flotilla.broker.grpc.WireClient;
import io.flotilla.protocol.v1.BrokerDescription;
import io.flotilla.protocol.v1.DescribeClusterRequest;
import io.flotilla.protocol.v1.TopicPartition;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedClusterTest {

    private final Path directory;

    EmbeddedClusterTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void shouldGoOnWithoutOneOfThreeBrokersAndTakeItBack() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(new EmbeddedSettings(3, directory, 0))) {
            TopicPartition partition;
            int leader;
            try (WireClient any = new WireClient(cluster.brokers().get(0))) {
                partition = any.createTopic("orders", 3);
                leader = any.leaderOf("orders");
            }
            appendToLeader(cluster, partition, "before");

            cluster.stop(leader);
            assertThat(cluster.brokers())
                    .as("whoever leads the metadata knows at once that the broker is not in service")
                    .anyMatch(broker -> toldFenced(broker).contains(leader));
            appendToLeader(cluster, partition, "while one is away");
            cluster.restart(leader);
            appendToLeader(cluster, partition, "after");

            assertThat(valuesAtLeader(cluster, partition)).containsSubsequence("before", "while one is away", "after");
            assertThat(cluster.brokers()).hasSize(3);
        }
    }

    @Test
    void shouldFindItsDataAgain() throws IOException {
        TopicPartition partition;
        String clusterId;
        try (EmbeddedCluster cluster = EmbeddedCluster.start(new EmbeddedSettings(1, directory, 0));
                WireClient client = new WireClient(cluster.brokers().get(0))) {
            partition = client.createTopic("orders", 1);
            client.append(partition, "kept");
            clusterId = clusterIdOf(client);
        }

        try (EmbeddedCluster cluster = EmbeddedCluster.start(new EmbeddedSettings(1, directory, 0));
                WireClient client = new WireClient(cluster.brokers().get(0))) {
            client.append(partition, "added");

            assertThat(client.values(partition, 0)).containsExactly("kept", "added");
            assertThat(clusterIdOf(client)).isEqualTo(clusterId);
        }
    }

    @Test
    void shouldServeOnABrokerThatHoldsNoMetadata() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(new EmbeddedSettings(2, directory, 0));
                WireClient follower = new WireClient(cluster.brokers().get(1))) {
            TopicPartition partition = follower.createTopic("orders", 2);

            appendToLeader(cluster, partition, "a");

            assertThat(valuesAtLeader(cluster, partition)).containsExactly("a");
            assertThat(follower.cluster()
                            .describeCluster(DescribeClusterRequest.getDefaultInstance())
                            .getMetadataVoterBrokerIdsList())
                    .containsExactly(1);
        }
    }

    @Test
    void shouldNameThePortThatIsInUse() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            BrokerConfig config = config(directory.resolve("data"), taken.getLocalPort(), freePort());

            assertThatThrownBy(() -> Broker.start(config))
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll("127.0.0.1:" + taken.getLocalPort(), "GRPC");
        }
    }

    @Test
    void shouldNameTheInternalPortThatIsInUse() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket grpc = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            BrokerConfig config = config(directory.resolve("data"), grpc.getLocalPort(), taken.getLocalPort());

            assertThatThrownBy(() -> Broker.start(config))
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll("127.0.0.1:" + taken.getLocalPort(), "INTERNAL");
        }
    }

    @Test
    void shouldRefuseADataDirectoryInUse() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(new EmbeddedSettings(1, directory, 0))) {
            BrokerConfig config = cluster.brokers().get(0).config();

            assertThatThrownBy(() -> Broker.start(config))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContainingAll(config.dataDirectory().toString(), "in use");
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static BrokerConfig config(Path data, int grpcPort, int internalPort) {
        Map<String, String> settings = new HashMap<>();
        settings.put("node.id", "1");
        settings.put("data.dir", data.toString());
        settings.put("listeners", "GRPC://127.0.0.1:" + grpcPort + ",INTERNAL://127.0.0.1:" + internalPort);
        settings.put("cluster.seeds", "1@127.0.0.1:" + grpcPort);
        return BrokerConfig.of(settings);
    }

    private static List<Integer> toldFenced(Broker broker) {
        try (WireClient client = new WireClient(broker)) {
            return client
                    .cluster()
                    .describeCluster(DescribeClusterRequest.getDefaultInstance())
                    .getBrokersList()
                    .stream()
                    .filter(BrokerDescription::hasFencedSince)
                    .map(description -> description.getEndpoint().getBrokerId())
                    .toList();
        }
    }

    private static String clusterIdOf(WireClient client) {
        return client.cluster()
                .describeCluster(DescribeClusterRequest.getDefaultInstance())
                .getClusterId();
    }
}
