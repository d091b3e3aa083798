package io.flotilla.broker.peer.replica;

import io.flotilla.broker.group.PartitionOffsets;
import io.flotilla.broker.group.RecordPosition;
import io.flotilla.broker.health.ReplicaState;
import io.flotilla.broker.internal.v1.DescribeMemberRequest;
import io.flotilla.broker.internal.v1.DescribeMemberResponse;
import io.flotilla.broker.internal.v1.HandOverRequest;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.internal.v1.ReadHighWatermarksRequest;
import io.flotilla.broker.internal.v1.ReadReplicaStatesRequest;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.broker.peer.RemoteErrors;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.partition.LogSample;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Calls this package's services on other brokers. Threading: thread-safe. */
public final class ReplicaClient {
    private static final Duration TRANSFER_DEADLINE = Duration.ofSeconds(10);

    private final PeerClient peerClient;

    public ReplicaClient(PeerClient peerClient) {
        this.peerClient = peerClient;
    }

    /** Asks a broker for the progress of its replica of a group. Fails if it does not respond within two seconds. */
    public CompletableFuture<DescribeMemberResponse> describeMember(int brokerId, MetadataImage image, GroupId group) {
        DescribeMemberRequest request = DescribeMemberRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setGroupId(group.toString())
                .build();
        return peerClient.call(
                brokerId, image, PeerClient.SHORT_DEADLINE, InternalServiceGrpc.getDescribeMemberMethod(), request);
    }

    /** Waits for a sample of a broker's replica; empty if it has no open one or does not respond. */
    public Optional<LogSample> awaitSample(int brokerId, MetadataImage image, GroupId group, long offset) {
        DescribeMemberRequest request = DescribeMemberRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setGroupId(group.toString())
                .setSampleOffset(offset)
                .build();
        return peerClient
                .call(
                        brokerId,
                        image,
                        PeerClient.SHORT_DEADLINE,
                        InternalServiceGrpc.getDescribeMemberMethod(),
                        request)
                .thenApply(ReplicaClient::sampleIn)
                .exceptionally(noResponse -> Optional.empty())
                .join();
    }

    private static Optional<LogSample> sampleIn(DescribeMemberResponse member) {
        if (!member.getFailure().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new LogSample(
                member.getHighWatermark(),
                member.hasSampleEpoch() ? OptionalInt.of(member.getSampleEpoch()) : OptionalInt.empty(),
                member.hasSampleBatchCrc() ? OptionalInt.of(member.getSampleBatchCrc()) : OptionalInt.empty()));
    }

    /** Asks a broker for the state of its replicas of these topics; empty if its release does not report that. */
    CompletableFuture<Optional<Map<PartitionId, ReplicaState>>> readReplicaStates(
            int brokerId, MetadataImage image, Collection<UUID> topics, Duration deadline) {
        ReadReplicaStatesRequest request = ReadReplicaStatesRequest.newBuilder()
                .setClusterId(image.clusterId())
                .addAllTopicIds(topics.stream().map(UUID::toString).toList())
                .build();
        return peerClient
                .call(brokerId, image, deadline, InternalServiceGrpc.getReadReplicaStatesMethod(), request)
                .thenApply(response -> Optional.of(ReplicaStatesService.statesIn(response)))
                .exceptionallyCompose(failure -> RemoteErrors.isUnknownMethod(failure)
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }

    /**
     * Asks a broker for the offsets of partitions and the timestamps at positions. Fails if it does not respond within two
     * seconds.
     *
     * @return omits the partitions of which it has no replica
     */
    public CompletableFuture<PartitionOffsets> readHighWatermarks(
            int brokerId,
            MetadataImage image,
            Collection<PartitionId> partitions,
            Collection<RecordPosition> positions) {
        ReadHighWatermarksRequest request = HighWatermarksService.request(image.clusterId(), partitions, positions);
        return peerClient
                .call(
                        brokerId,
                        image,
                        PeerClient.SHORT_DEADLINE,
                        InternalServiceGrpc.getReadHighWatermarksMethod(),
                        request)
                .thenApply(response -> HighWatermarksService.known(request, response));
    }

    /** Asks the leader of a partition to transfer its leadership to another replica. */
    public CompletableFuture<?> transferLeadership(
            int brokerId, MetadataImage image, PartitionId partition, PeerId successor) {
        HandOverRequest request = HandOverRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setTopicId(partition.topicId().toString())
                .setPartition(partition.partition())
                .setPeerId(successor.value())
                .build();
        return peerClient.call(brokerId, image, TRANSFER_DEADLINE, InternalServiceGrpc.getHandOverMethod(), request);
    }
}
