package io.flotilla.broker.kafka.admin;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.raft.GroupProgress;
import io.flotilla.thirdparty.kafka.common.message.DescribeQuorumRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeQuorumResponseData;
import io.flotilla.thirdparty.kafka.common.message.DescribeQuorumResponseData.Listener;
import io.flotilla.thirdparty.kafka.common.message.DescribeQuorumResponseData.Node;
import io.flotilla.thirdparty.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import io.flotilla.thirdparty.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import io.flotilla.thirdparty.kafka.common.message.DescribeQuorumResponseData.TopicData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Handles DescribeQuorum: describes the metadata Raft group as its leader sees it. Kafka's offsets count Raft entries here. */
public final class DescribeQuorumHandler implements Handler<DescribeQuorumRequestData> {
    private static final String METADATA_TOPIC = "__cluster_metadata";
    private static final short WITH_NODES = 2;

    private final BrokerMetadata metadata;
    private final PeerClient peerClient;
    private final Clock clock;

    public DescribeQuorumHandler(BrokerMetadata metadata, PeerClient peerClient, Clock clock) {
        this.metadata = metadata;
        this.peerClient = peerClient;
        this.clock = clock;
    }

    @Override
    public CompletableFuture<Response> handle(DescribeQuorumRequestData request, RequestContext context) {
        Optional<Integer> leader = metadata.quorum().leader();
        if (leader.isEmpty()) {
            return CompletableFuture.completedFuture(unknown("no leader of the metadata is known; try again"));
        }
        MetadataImage image = metadata.image();
        return peerClient
                .describeQuorum(leader.get(), image)
                .thenApply(progress -> {
                    PartitionData quorum = described(leader.get(), progress);
                    var response = new DescribeQuorumResponseData()
                            .setTopics(List.of(
                                    new TopicData().setTopicName(METADATA_TOPIC).setPartitions(List.of(quorum))));
                    if (context.version() >= WITH_NODES) {
                        quorum.currentVoters().forEach(voter -> image.broker(voter.replicaId())
                                .ifPresent(broker -> response.nodes().add(node(broker))));
                    }
                    return Response.of(response);
                })
                .exceptionally(failure -> unknown(AdminErrors.messageOf(failure)));
    }

    private static Response unknown(String why) {
        return Response.of(new DescribeQuorumResponseData()
                .setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code())
                .setErrorMessage(why));
    }

    private PartitionData described(int leader, GroupProgress progress) {
        long nowMillis = clock.millis();
        List<ReplicaState> voters = new ArrayList<>(List.of(voter(leader, progress.lastIndex(), nowMillis, progress)));
        progress.followers()
                .forEach(follower -> voters.add(voter(
                        follower.peer().nodeId(),
                        follower.matchIndex(),
                        nowMillis - follower.silence().toMillis(),
                        progress)));
        voters.sort(Comparator.comparingInt(ReplicaState::replicaId));
        return new PartitionData()
                .setLeaderId(leader)
                .setLeaderEpoch(Math.toIntExact(progress.lastTerm()))
                .setHighWatermark(progress.committedIndex() + 1)
                .setCurrentVoters(voters);
    }

    private static ReplicaState voter(int id, long lastIndex, long lastHeartbeatMillis, GroupProgress progress) {
        return new ReplicaState()
                .setReplicaId(id)
                .setLogEndOffset(lastIndex + 1)
                .setLastFetchTimestamp(lastHeartbeatMillis)
                .setLastCaughtUpTimestamp(lastIndex >= progress.committedIndex() ? lastHeartbeatMillis : -1);
    }

    private static Node node(BrokerRegistration broker) {
        Node node = new Node().setNodeId(broker.id());
        node.listeners()
                .add(new Listener()
                        .setName("INTERNAL")
                        .setHost(broker.raft().host())
                        .setPort(broker.raft().port()));
        return node;
    }
}
