package io.flotilla.broker.peer;

import io.flotilla.broker.internal.v1.DescribeQuorumResponse;
import io.flotilla.broker.internal.v1.HandOverRequest;
import io.flotilla.broker.internal.v1.HandOverResponse;
import io.flotilla.broker.internal.v1.QuorumFollower;
import io.flotilla.broker.metadata.VoterMetadata;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.GroupProgress;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Handles the operator requests that other brokers forward to a leader: leadership transfer and DescribeQuorum.
 *
 * <p>Threading: safe for all threads.
 */
public final class LeaderRequestHandler {
    private final String clusterId;
    private final Function<PartitionId, Optional<Partition>> replicas;

    public LeaderRequestHandler(String clusterId, Function<PartitionId, Optional<Partition>> replicas) {
        this.clusterId = clusterId;
        this.replicas = replicas;
    }

    CompletableFuture<HandOverResponse> transferLeadership(HandOverRequest request) {
        InternalRequests.requireCluster(clusterId, request.getClusterId());
        PartitionId id = new PartitionId(UUID.fromString(request.getTopicId()), request.getPartition());
        PeerId successor = InternalRequests.peerOf(request.getPeerId());
        return replicas.apply(id)
                .filter(replica -> replica.caughtUpFollowers().contains(successor))
                .orElseThrow(() -> new Refused(
                        ErrorCode.LEADER_NOT_READY,
                        "broker " + successor.nodeId() + " has not caught up with partition " + id
                                + ", or its leader has changed; try again"))
                .transferLeadership(successor)
                .thenApply(done -> HandOverResponse.getDefaultInstance());
    }

    static DescribeQuorumResponse quorumOf(VoterMetadata voter) {
        GroupProgress progress = voter.progress()
                .filter(known -> voter.isReadyLeader())
                .orElseThrow(() ->
                        new Refused(ErrorCode.LEADER_NOT_READY, "the leader of the metadata is changing; try again"));
        DescribeQuorumResponse.Builder response = DescribeQuorumResponse.newBuilder()
                .setLastTerm(progress.lastTerm())
                .setLastIndex(progress.lastIndex())
                .setCommittedIndex(progress.committedIndex())
                .setAppliedIndex(progress.appliedIndex());
        progress.followers()
                .forEach(follower -> response.addFollowers(QuorumFollower.newBuilder()
                        .setPeerId(follower.peer().value())
                        .setMatchIndex(follower.matchIndex())
                        .setSilenceMillis(follower.silence().toMillis())));
        return response.build();
    }

    static GroupProgress progressIn(DescribeQuorumResponse response) {
        return new GroupProgress(
                response.getLastTerm(),
                response.getLastIndex(),
                response.getCommittedIndex(),
                response.getAppliedIndex(),
                response.getFollowersList().stream()
                        .map(follower -> new GroupProgress.Follower(
                                new PeerId(follower.getPeerId()),
                                follower.getMatchIndex(),
                                Duration.ofMillis(follower.getSilenceMillis())))
                        .toList());
    }
}
