package io.flotilla.broker.peer.metadata;

import com.google.protobuf.UnsafeByteOperations;
import io.flotilla.broker.concurrent.OpenStreams;
import io.flotilla.broker.internal.v1.AwaitImageRequest;
import io.flotilla.broker.internal.v1.AwaitImageResponse;
import io.flotilla.broker.internal.v1.Contact;
import io.flotilla.broker.internal.v1.DescribeQuorumResponse;
import io.flotilla.broker.internal.v1.DescribeVotersResponse;
import io.flotilla.broker.internal.v1.FollowMetadataRequest;
import io.flotilla.broker.internal.v1.FollowMetadataResponse;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.internal.v1.ProposeMetadataRequest;
import io.flotilla.broker.internal.v1.ProposeMetadataResponse;
import io.flotilla.broker.internal.v1.QuorumFollower;
import io.flotilla.broker.internal.v1.ReadMetadataSnapshotRequest;
import io.flotilla.broker.internal.v1.ReadMetadataSnapshotResponse;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.metadata.ImageAwaiter;
import io.flotilla.broker.metadata.Quorum;
import io.flotilla.broker.metadata.VoterMetadata;
import io.flotilla.broker.peer.InternalRequests;
import io.flotilla.broker.peer.PeerServer;
import io.flotilla.broker.peer.VoterContacts;
import io.flotilla.metadata.store.OutcomeFormat;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.raft.GroupProgress;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/** Serves the calls of {@link MetadataClient}, most of them only while this broker is a voter. Threading: thread-safe. */
public final class MetadataService {
    /** How long AwaitImage waits. It is below the caller's deadline. */
    private static final Duration IMAGE_WAIT_MAX = Duration.ofMillis(1_500);

    private final BrokerMetadata metadata;
    private final Supplier<Optional<VoterMetadata>> voter;
    private final VoterContacts contacts;
    private final Executor executor;
    private final ScheduledExecutorService timer;
    private final OpenStreams streams;

    /** @param voter returns this broker's voter, while it has one */
    public MetadataService(
            BrokerMetadata metadata,
            Supplier<Optional<VoterMetadata>> voter,
            VoterContacts contacts,
            Executor executor,
            ScheduledExecutorService timer,
            OpenStreams streams) {
        this.metadata = metadata;
        this.voter = voter;
        this.contacts = contacts;
        this.executor = executor;
        this.timer = timer;
        this.streams = streams;
    }

    public void addTo(PeerServer server) {
        server.serveStreamWith(voter, InternalServiceGrpc.getFollowMetadataMethod(), this::follow);
        server.serveWith(voter, InternalServiceGrpc.getProposeMetadataMethod(), this::propose);
        server.serveWith(voter, InternalServiceGrpc.getReadMetadataSnapshotMethod(), MetadataService::readSnapshot);
        server.serveWith(
                voter,
                InternalServiceGrpc.getDescribeQuorumMethod(),
                (leader, request) -> CompletableFuture.completedFuture(quorumOf(leader)));
        server.serveAsync(InternalServiceGrpc.getDescribeVotersMethod(), request -> describeVoters());
        server.serveAsync(InternalServiceGrpc.getAwaitImageMethod(), this::awaitImage);
    }

    private void follow(
            VoterMetadata source,
            FollowMetadataRequest request,
            ServerCallStreamObserver<FollowMetadataResponse> call) {
        new MetadataStream(request, call, source, executor, timer, streams).start();
    }

    private CompletableFuture<ProposeMetadataResponse> propose(VoterMetadata leader, ProposeMetadataRequest request) {
        return leader.propose(InternalRequests.commandOf(request.getCommand()))
                .whenCompleteAsync((outcome, failure) -> {}, executor) // Raft's thread does not send the response
                .thenApply(outcome -> ProposeMetadataResponse.newBuilder()
                        .setOutcome(UnsafeByteOperations.unsafeWrap(OutcomeFormat.encode(outcome)))
                        .build());
    }

    private static CompletableFuture<ReadMetadataSnapshotResponse> readSnapshot(
            VoterMetadata source, ReadMetadataSnapshotRequest request) {
        return CompletableFuture.completedFuture(ReadMetadataSnapshotResponse.newBuilder()
                .setSnapshot(UnsafeByteOperations.unsafeWrap(source.snapshot(request.getMinIndex())))
                .build());
    }

    private static DescribeQuorumResponse quorumOf(VoterMetadata voter) {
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

    private CompletableFuture<DescribeVotersResponse> describeVoters() {
        return voter.get()
                .map(VoterMetadata::confirmedVoters)
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()))
                .thenApply(this::toResponse);
    }

    private DescribeVotersResponse toResponse(List<Peer> committed) {
        Quorum quorum = metadata.quorum();
        DescribeVotersResponse.Builder response = DescribeVotersResponse.newBuilder()
                .addAllCommitted(
                        committed.stream().map(Peer::id).map(PeerId::value).toList());
        quorum.leader().ifPresent(response::setLeaderBrokerId);
        for (int id : quorum.voters()) {
            contacts.addressesOf(id, metadata.image()).stream()
                    .findFirst()
                    .ifPresent(grpc -> response.addContacts(Contact.newBuilder()
                            .setBrokerId(id)
                            .setGrpcHost(grpc.host())
                            .setGrpcPort(grpc.port())));
        }
        return response.build();
    }

    private CompletableFuture<AwaitImageResponse> awaitImage(AwaitImageRequest request) {
        return ImageAwaiter.atLeast(metadata, request.getVersion(), IMAGE_WAIT_MAX)
                .thenApply(image -> AwaitImageResponse.newBuilder()
                        .setVersion(image.version())
                        .build());
    }
}
