package io.flotilla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.Broker;
import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.grpc.WireClient;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.Membership;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.internal.v1.ReadMetadataSnapshotRequest;
import io.flotilla.broker.network.BrokerNetwork;
import io.flotilla.broker.peer.files.RemoteReplicas;
import io.flotilla.broker.peer.replica.ReplicaClient;
import io.flotilla.broker.throttle.ReplicationThrottle;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.store.SnapshotFile;
import io.flotilla.protocol.v1.DescribeClusterRequest;
import io.flotilla.protocol.v1.TopicPartition;
import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.partition.LogSample;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The optional fields of the calls about a replica. Earlier releases omit them, so no caller fails without them. */
final class ReplicaCallsTest {
    private EmbeddedCluster cluster;
    private DataDirectory data;
    private PeerClient client;
    private MetadataImage image;
    private GroupId group;

    @BeforeEach
    void startBrokerWithTwoBatches(@TempDir Path directory) throws IOException {
        cluster = EmbeddedCluster.startTemporary(1, Map.of());
        Broker broker = cluster.brokers().get(0);
        try (WireClient wire = new WireClient(broker)) {
            TopicPartition orders = wire.createTopic("orders", 1);
            wire.append(orders, "first");
            wire.append(orders, "second");
            image = imageOf(wire);
        }
        Topic topic = image.topic("orders").orElseThrow();
        group = topic.groupId(topic.partitions().get(0));
        data = DataDirectory.open(directory, 1);
        client = new PeerClient(
                broker.config(),
                data,
                Runnable::run,
                BrokerNetwork.PLAIN,
                (channel, address) -> channel.usePlaintext());
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        data.close();
        cluster.close();
    }

    @Test
    void shouldSampleTheEpochAndTheChecksumOfARecord() {
        var replicas = new ReplicaClient(client);

        LogSample first = replicas.awaitSample(1, image, group, 0).orElseThrow();
        LogSample second = replicas.awaitSample(1, image, group, 1).orElseThrow();

        assertThat(first.highWatermark()).isEqualTo(2);
        assertThat(first.epoch()).isPresent();
        assertThat(first.covers(second)).isFalse();
    }

    @Test
    void shouldOfferTheVotersWithTheFiles() {
        PeerId voter = image.broker(1).orElseThrow().peerId();
        var membership = new Membership(image.clusterId(), List.of(new Peer(voter, "127.0.0.1", 1)));
        var source = new RemoteReplicas(
                new GroupBrokers(2, membership, client.contacts(), () -> image, id -> Optional.empty()),
                client,
                new ReplicationThrottle(ReplicationThrottle.Side.FOLLOWER, 2, () -> image, System::nanoTime));

        // The first request makes the source write a checkpoint.
        Optional<ByteBuffer> configuration = await().ignoreException(IOException.class)
                .until(() -> source.requestOffer(group, 1, KnownPrefix.NONE), offer -> true)
                .configuration();

        assertThat(StandardCharsets.ISO_8859_1
                        .decode(configuration.orElseThrow())
                        .toString())
                .contains(voter.value());
    }

    private static MetadataImage imageOf(WireClient wire) throws IOException {
        ReadMetadataSnapshotRequest request = ReadMetadataSnapshotRequest.newBuilder()
                .setClusterId(wire.cluster()
                        .describeCluster(DescribeClusterRequest.getDefaultInstance())
                        .getClusterId())
                .build();
        return SnapshotFile.decode(InternalServiceGrpc.newBlockingStub(wire.channel())
                        .readMetadataSnapshot(request)
                        .getSnapshot()
                        .asReadOnlyByteBuffer())
                .image();
    }
}
