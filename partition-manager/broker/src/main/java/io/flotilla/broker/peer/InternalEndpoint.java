package io.flotilla.broker.peer;

import com.google.protobuf.UnsafeByteOperations;
import io.flotilla.broker.concurrent.OpenStreams;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.Identity;
import io.flotilla.broker.internal.v1.AbortOpenTransactionRequest;
import io.flotilla.broker.internal.v1.AbortOpenTransactionResponse;
import io.flotilla.broker.internal.v1.AddTransactionPartitionsRequest;
import io.flotilla.broker.internal.v1.AddTransactionPartitionsResponse;
import io.flotilla.broker.internal.v1.AwaitImageRequest;
import io.flotilla.broker.internal.v1.AwaitImageResponse;
import io.flotilla.broker.internal.v1.ChangePeerRequest;
import io.flotilla.broker.internal.v1.ChangePeerResponse;
import io.flotilla.broker.internal.v1.ClusterMembership;
import io.flotilla.broker.internal.v1.DescribeMemberRequest;
import io.flotilla.broker.internal.v1.DescribeMemberResponse;
import io.flotilla.broker.internal.v1.DescribeQuorumRequest;
import io.flotilla.broker.internal.v1.DescribeQuorumResponse;
import io.flotilla.broker.internal.v1.DescribeReplicaRequest;
import io.flotilla.broker.internal.v1.DescribeReplicaResponse;
import io.flotilla.broker.internal.v1.DescribeSegmentsRequest;
import io.flotilla.broker.internal.v1.DescribeSegmentsResponse;
import io.flotilla.broker.internal.v1.DescribeVotersRequest;
import io.flotilla.broker.internal.v1.DescribeVotersResponse;
import io.flotilla.broker.internal.v1.FollowMetadataRequest;
import io.flotilla.broker.internal.v1.FollowMetadataResponse;
import io.flotilla.broker.internal.v1.HandOverRequest;
import io.flotilla.broker.internal.v1.HandOverResponse;
import io.flotilla.broker.internal.v1.HeartbeatRequest;
import io.flotilla.broker.internal.v1.HeartbeatResponse;
import io.flotilla.broker.internal.v1.IdentifyRequest;
import io.flotilla.broker.internal.v1.IdentifyResponse;
import io.flotilla.broker.internal.v1.InternalServiceGrpc.InternalServiceImplBase;
import io.flotilla.broker.internal.v1.ProposeMetadataRequest;
import io.flotilla.broker.internal.v1.ProposeMetadataResponse;
import io.flotilla.broker.internal.v1.ReadHighWatermarksRequest;
import io.flotilla.broker.internal.v1.ReadHighWatermarksResponse;
import io.flotilla.broker.internal.v1.ReadMetadataSnapshotRequest;
import io.flotilla.broker.internal.v1.ReadMetadataSnapshotResponse;
import io.flotilla.broker.internal.v1.ReadReplicaStatesRequest;
import io.flotilla.broker.internal.v1.ReadReplicaStatesResponse;
import io.flotilla.broker.internal.v1.ReadSegmentRequest;
import io.flotilla.broker.internal.v1.ReadSegmentResponse;
import io.flotilla.broker.internal.v1.Voter;
import io.flotilla.broker.internal.v1.WriteMarkersRequest;
import io.flotilla.broker.internal.v1.WriteMarkersResponse;
import io.flotilla.broker.metadata.ImageAwaiter;
import io.flotilla.broker.metadata.VoterMetadata;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.store.CommandFormat;
import io.flotilla.metadata.store.OutcomeFormat;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.raft.PeerId;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code flotilla.internal.v1.InternalService}. It serves Identify as soon as the port is open, and each other method
 * once its handler is installed.
 */
public final class InternalEndpoint extends InternalServiceImplBase {
    /** How long AwaitImage waits. It is below the caller's deadline. */
    private static final Duration IMAGE_WAIT_MAX = Duration.ofMillis(1_500);

    private final BrokerConfig config;
    private final DataDirectory directory;
    private final Executor executor;
    private final ScheduledExecutorService timer;
    private final OpenStreams streams;
    private final Function<Throwable, StatusRuntimeException> errors;
    private volatile @Nullable VoterMetadata voter;
    private volatile @Nullable ReplicaFilesHandler replicas;
    private volatile @Nullable ChangePeerHandler peerChanges;
    private volatile @Nullable DescribeMemberHandler members;
    private volatile @Nullable HighWatermarksHandler offsets;
    private volatile @Nullable ReplicaStatesHandler states;
    private volatile @Nullable DescribeVotersHandler voters;
    private volatile @Nullable LeaderRequestHandler leaders;
    private volatile @Nullable ClusterMetadata images;
    private volatile @Nullable TransactionRequestHandler transactions;
    private volatile @Nullable Consumer<PeerId> heartbeats;
    private volatile Supplier<OptionalLong> steadyTime = OptionalLong::empty;

    /** @param errors converts a failure to a status */
    public InternalEndpoint(
            BrokerConfig config,
            DataDirectory directory,
            Executor executor,
            ScheduledExecutorService timer,
            OpenStreams streams,
            Function<Throwable, StatusRuntimeException> errors) {
        this.config = config;
        this.directory = directory;
        this.executor = executor;
        this.timer = timer;
        this.streams = streams;
        this.errors = errors;
    }

    /** Starts serving the metadata group's requests. */
    public void serve(VoterMetadata running) {
        voter = running;
    }

    /** Stops serving the metadata group's requests. */
    public void withdrawVoter() {
        voter = null;
    }

    /** Starts serving DescribeVoters. */
    public void serve(DescribeVotersHandler described) {
        voters = described;
    }

    /** Starts serving replica files. */
    public void serve(ReplicaFilesHandler exported) {
        replicas = exported;
    }

    /** Starts serving ChangePeer. */
    public void serve(ChangePeerHandler changes) {
        peerChanges = changes;
    }

    /** Starts serving DescribeMember. */
    public void serve(DescribeMemberHandler described) {
        members = described;
    }

    /** Starts serving leadership transfers. */
    public void serve(LeaderRequestHandler led) {
        leaders = led;
    }

    /** Starts serving ReadReplicaStates. */
    public void serve(ReplicaStatesHandler reported) {
        states = reported;
    }

    /** Starts serving the calls of transactions. */
    public void serve(TransactionRequestHandler handler) {
        transactions = handler;
    }

    /** Starts serving AwaitImage. */
    public void serveImages(ClusterMetadata metadata) {
        images = metadata;
    }

    /** Starts serving ReadHighWatermarks. */
    public void serve(HighWatermarksHandler handler) {
        offsets = handler;
    }

    /**
     * Starts accepting heartbeats.
     *
     * @param time the cluster time for the response; empty while this broker does not lead the metadata group
     */
    public void serveHeartbeats(Consumer<PeerId> heard, Supplier<OptionalLong> time) {
        steadyTime = time;
        heartbeats = heard;
    }

    @Override
    public void heartbeat(HeartbeatRequest request, StreamObserver<HeartbeatResponse> observer) {
        respond(observer, () -> {
            var unused = voterOf(request.getClusterId());
            Consumer<PeerId> heard = heartbeats;
            if (heard != null) {
                heard.accept(InternalRequests.peerOf(request.getPeerId()));
            }
            HeartbeatResponse.Builder response = HeartbeatResponse.newBuilder();
            steadyTime.get().ifPresent(response::setTimeMillis);
            return CompletableFuture.completedFuture(response.build());
        });
    }

    @Override
    public void identify(IdentifyRequest request, StreamObserver<IdentifyResponse> observer) {
        Identity identity = directory.identity(); // always durable
        IdentifyResponse.Builder response = IdentifyResponse.newBuilder()
                .setNodeId(identity.nodeId())
                .setDirectoryId(identity.directoryId())
                .setRaftHost(config.advertised().internal().host())
                .setRaftPort(config.advertised().internal().port())
                .setSeedList(config.seeds().toString());
        identity.membership().ifPresent(membership -> {
            ClusterMembership.Builder wire = ClusterMembership.newBuilder().setClusterId(membership.clusterId());
            membership
                    .voters()
                    .forEach(peer -> wire.addVoters(Voter.newBuilder()
                            .setPeerId(peer.id().value())
                            .setRaftHost(peer.host())
                            .setRaftPort(peer.port())));
            response.setMembership(wire);
        });
        observer.onNext(response.build());
        observer.onCompleted();
    }

    @Override
    public void followMetadata(FollowMetadataRequest request, StreamObserver<FollowMetadataResponse> observer) {
        try {
            VoterMetadata source = voterOf(request.getClusterId());
            new MetadataStream(
                            request,
                            (ServerCallStreamObserver<FollowMetadataResponse>) observer,
                            source,
                            executor,
                            timer,
                            streams)
                    .start();
        } catch (Refused refused) {
            observer.onError(errors.apply(refused));
        }
    }

    @Override
    public void proposeMetadata(ProposeMetadataRequest request, StreamObserver<ProposeMetadataResponse> observer) {
        try {
            VoterMetadata leader = voterOf(request.getClusterId());
            MetadataCommand command = CommandFormat.decode(request.getCommand().asReadOnlyByteBuffer());
            var unused = leader.propose(command)
                    .whenCompleteAsync(
                            (outcome, failure) -> {
                                if (failure != null) {
                                    observer.onError(errors.apply(failure));
                                    return;
                                }
                                observer.onNext(ProposeMetadataResponse.newBuilder()
                                        .setOutcome(UnsafeByteOperations.unsafeWrap(OutcomeFormat.encode(outcome)))
                                        .build());
                                observer.onCompleted();
                            },
                            executor);
        } catch (Refused refused) {
            observer.onError(errors.apply(refused));
        } catch (IOException undecodable) {
            observer.onError(errors.apply(new Refused(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "this broker's release does not understand the command: " + undecodable.getMessage()
                            + "; upgrade every broker",
                    Map.of(),
                    undecodable)));
        }
    }

    @Override
    public void describeReplica(DescribeReplicaRequest request, StreamObserver<DescribeReplicaResponse> observer) {
        respond(observer, () -> opened(replicas).describe(request));
    }

    @Override
    public void readSegment(ReadSegmentRequest request, StreamObserver<ReadSegmentResponse> observer) {
        respond(observer, () -> opened(replicas).read(request));
    }

    @Override
    public void describeSegments(DescribeSegmentsRequest request, StreamObserver<DescribeSegmentsResponse> observer) {
        respond(
                observer,
                () -> CompletableFuture.completedFuture(opened(replicas).digests(request)));
    }

    @Override
    public void describeMember(DescribeMemberRequest request, StreamObserver<DescribeMemberResponse> observer) {
        respond(
                observer,
                () -> CompletableFuture.completedFuture(opened(members).describe(request)));
    }

    @Override
    public void readHighWatermarks(
            ReadHighWatermarksRequest request, StreamObserver<ReadHighWatermarksResponse> observer) {
        respond(
                observer,
                () -> CompletableFuture.completedFuture(opened(offsets).handle(request)));
    }

    @Override
    public void readReplicaStates(
            ReadReplicaStatesRequest request, StreamObserver<ReadReplicaStatesResponse> observer) {
        respond(observer, () -> CompletableFuture.completedFuture(opened(states).handle(request)));
    }

    @Override
    public void describeVoters(DescribeVotersRequest request, StreamObserver<DescribeVotersResponse> observer) {
        respond(observer, () -> {
            DescribeVotersHandler described = voters;
            if (described == null) {
                throw new Refused(ErrorCode.BROKER_NOT_AVAILABLE, "this broker knows no metadata yet");
            }
            return described.describe(request);
        });
    }

    @Override
    public void changePeer(ChangePeerRequest request, StreamObserver<ChangePeerResponse> observer) {
        respond(observer, () -> peerChanges().change(request));
    }

    @Override
    public void describeQuorum(DescribeQuorumRequest request, StreamObserver<DescribeQuorumResponse> observer) {
        respond(
                observer,
                () -> CompletableFuture.completedFuture(
                        LeaderRequestHandler.quorumOf(voterOf(request.getClusterId()))));
    }

    @Override
    public void handOver(HandOverRequest request, StreamObserver<HandOverResponse> observer) {
        respond(observer, () -> opened(leaders).transferLeadership(request));
    }

    @Override
    public void awaitImage(AwaitImageRequest request, StreamObserver<AwaitImageResponse> observer) {
        respond(observer, () -> {
            ClusterMetadata metadata = opened(images);
            InternalRequests.requireCluster(metadata.image().clusterId(), request.getClusterId());
            return ImageAwaiter.atLeast(metadata, request.getVersion(), IMAGE_WAIT_MAX)
                    .thenApply(image -> AwaitImageResponse.newBuilder()
                            .setVersion(image.version())
                            .build());
        });
    }

    @Override
    public void addTransactionPartitions(
            AddTransactionPartitionsRequest request, StreamObserver<AddTransactionPartitionsResponse> observer) {
        respond(observer, () -> opened(transactions).addPartitions(request));
    }

    @Override
    public void writeMarkers(WriteMarkersRequest request, StreamObserver<WriteMarkersResponse> observer) {
        respond(observer, () -> opened(transactions).writeMarkers(request));
    }

    @Override
    public void abortOpenTransaction(
            AbortOpenTransactionRequest request, StreamObserver<AbortOpenTransactionResponse> observer) {
        respond(observer, () -> opened(transactions).abortOpen(request));
    }

    private ChangePeerHandler peerChanges() {
        ChangePeerHandler served = peerChanges;
        if (served == null) {
            throw new Refused(ErrorCode.BROKER_NOT_AVAILABLE, "this broker has not started Raft yet");
        }
        return served;
    }

    @Override
    public void readMetadataSnapshot(
            ReadMetadataSnapshotRequest request, StreamObserver<ReadMetadataSnapshotResponse> observer) {
        respond(observer, () -> {
            ByteBuffer snapshot = voterOf(request.getClusterId()).snapshot(request.getMinIndex());
            return CompletableFuture.completedFuture(ReadMetadataSnapshotResponse.newBuilder()
                    .setSnapshot(UnsafeByteOperations.unsafeWrap(snapshot))
                    .build());
        });
    }

    private static <T> T opened(@Nullable T served) {
        if (served == null) {
            throw new Refused(ErrorCode.BROKER_NOT_AVAILABLE, "this broker has not opened its replicas yet");
        }
        return served;
    }

    private <T> void respond(StreamObserver<T> observer, Supplier<CompletableFuture<T>> call) {
        try {
            var unused = call.get().whenComplete((response, failure) -> {
                if (failure != null) {
                    observer.onError(errors.apply(failure));
                    return;
                }
                observer.onNext(response);
                observer.onCompleted();
            });
        } catch (LogException refused) {
            observer.onError(errors.apply(refused));
        }
    }

    private VoterMetadata voterOf(String clusterId) {
        VoterMetadata running = voter;
        if (running == null) {
            throw new Refused(ErrorCode.BROKER_NOT_AVAILABLE, "this broker holds no metadata, or not yet; ask another");
        }
        if (!running.image().clusterId().equals(clusterId)) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "this broker belongs to cluster " + running.image().clusterId() + ", not to " + clusterId);
        }
        return running;
    }
}
