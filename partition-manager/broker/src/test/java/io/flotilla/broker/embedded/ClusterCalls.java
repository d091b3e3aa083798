package io.flotilla.broker.embedded;

import static org.awaitility.Awaitility.await;

import io.flotilla.broker.Broker;
import io.flotilla.broker.grpc.WireClient;
import io.flotilla.protocol.v1.CreateTopicRequest;
import io.flotilla.protocol.v1.DescribeClusterRequest;
import io.flotilla.protocol.v1.TopicPartition;
import java.time.Duration;
import java.util.List;

/** Finds the brokers of an embedded cluster by their roles, and sends them requests. */
public final class ClusterCalls {
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private ClusterCalls() {}

    public static void createTopic(EmbeddedCluster cluster, String name, int partitions) {
        try (WireClient any = new WireClient(cluster.brokers().get(0))) {
            any.topics()
                    .createTopic(CreateTopicRequest.newBuilder()
                            .setName(name)
                            .setPartitionCount(partitions)
                            .setReplicationFactor(3)
                            .build());
        }
        await().atMost(PATIENCE)
                .until(() -> cluster.leaderOf(name, partitions - 1).isPresent());
    }

    public static Broker coordinator(EmbeddedCluster cluster) {
        try (WireClient any = new WireClient(cluster.brokers().get(0))) {
            int leader = any.cluster()
                    .describeCluster(DescribeClusterRequest.getDefaultInstance())
                    .getMetadataLeaderBrokerId();
            return broker(cluster, leader);
        }
    }

    static void appendToLeader(EmbeddedCluster cluster, TopicPartition partition, String value) {
        await().atMost(PATIENCE).ignoreExceptions().until(() -> {
            try (WireClient client = leaderOf(cluster, partition)) {
                client.append(partition, value);
                return true;
            }
        });
    }

    static List<String> valuesAtLeader(EmbeddedCluster cluster, TopicPartition partition) {
        return await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(
                        () -> {
                            try (WireClient client = leaderOf(cluster, partition)) {
                                return client.values(partition, 0);
                            }
                        },
                        values -> !values.isEmpty());
    }

    /** A client of the broker that the first one believes to lead. */
    static WireClient leaderOf(EmbeddedCluster cluster, TopicPartition partition) {
        try (WireClient any = new WireClient(cluster.brokers().get(0))) {
            int leader = any.leaderOf(partition.getTopic());
            return new WireClient(broker(cluster, leader));
        }
    }

    static Broker broker(EmbeddedCluster cluster, int id) {
        return cluster.brokers().stream()
                .filter(broker -> broker.nodeId() == id)
                .findFirst()
                .orElseThrow();
    }
}
