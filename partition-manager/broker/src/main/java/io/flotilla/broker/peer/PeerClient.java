package io.flotilla.broker.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.flotilla.broker.group.PartitionOffsets;
import io.flotilla.broker.group.RecordPosition;
import io.flotilla.broker.health.ReplicaState;
import io.flotilla.broker.identity.VoterContact;
import io.flotilla.broker.internal.v1.AwaitImageRequest;
import io.flotilla.broker.internal.v1.AwaitImageResponse;
import io.flotilla.broker.internal.v1.ChangePeerRequest;
import io.flotilla.broker.internal.v1.ChangePeerResponse;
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
import io.flotilla.broker.internal.v1.HandOverRequest;
import io.flotilla.broker.internal.v1.HandOverResponse;
import io.flotilla.broker.internal.v1.HeartbeatRequest;
import io.flotilla.broker.internal.v1.HeartbeatResponse;
import io.flotilla.broker.internal.v1.IdentifyRequest;
import io.flotilla.broker.internal.v1.IdentifyResponse;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.internal.v1.InternalServiceGrpc.InternalServiceStub;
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
import io.flotilla.broker.network.BrokerNetwork;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.store.CommandFormat;
import io.flotilla.metadata.store.OutcomeFormat;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.GroupProgress;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.grpc.Context;
import io.grpc.Context.CancellableContext;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * The client of the inter-broker gRPC service, with one connection to each broker.
 *
 * <p>Threading: every method may be called by any thread.
 */
public final class PeerClient implements AutoCloseable {
    /** Largest message between brokers: a snapshot of the metadata with as many groups and transactional ids as it can have. */
    static final int MESSAGE_BYTES_MAX = 96 << 20;

    private static final Duration TRANSFER_DEADLINE = Duration.ofSeconds(10);

    private static final Duration IDENTIFY_DEADLINE = Duration.ofSeconds(2);
    private static final Duration PROPOSE_DEADLINE = Duration.ofSeconds(5);
    /** The called broker reads the replica's segments once. Its progress carries over to the next call. */
    private static final Duration DESCRIBE_DEADLINE = Duration.ofMinutes(1);

    /** Short, because the caller also wants to learn that a broker is down. */
    private static final Duration MEMBER_DEADLINE = Duration.ofSeconds(2);

    private static final Duration READ_DEADLINE = Duration.ofSeconds(10);
    /** A dead connection is detected after the interval plus the timeout. */
    private static final Duration KEEPALIVE_INTERVAL = Duration.ofSeconds(10);

    private static final Duration KEEPALIVE_TIMEOUT = Duration.ofSeconds(5);

    private final VoterContacts contacts;
    private final Executor executor;
    private final BrokerNetwork network;
    private final BiConsumer<NettyChannelBuilder, HostPort> protection;

    /** One for each address that a broker of the cluster has had since this process started. */
    private final Map<HostPort, ManagedChannel> channels = new ConcurrentHashMap<>();

    /**
     * @param contacts the addresses of brokers that are not in the metadata yet
     * @param executor runs callbacks
     * @param network carries the connections
     * @param protection decides between TLS and plain text for the channel to an address
     */
    public PeerClient(
            VoterContacts contacts,
            Executor executor,
            BrokerNetwork network,
            BiConsumer<NettyChannelBuilder, HostPort> protection) {
        this.protection = protection;
        this.contacts = contacts;
        this.executor = executor;
        this.network = network;
    }

    /** Asks a broker for its identity. Fails if it does not respond within two seconds. */
    public CompletableFuture<IdentifyResponse> identify(HostPort address) {
        UnaryObserver<IdentifyResponse> unaryObserver = new UnaryObserver<>(address.toString());
        stub(address)
                .withDeadlineAfter(IDENTIFY_DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
                .identify(IdentifyRequest.getDefaultInstance(), unaryObserver);
        return unaryObserver.future;
    }

    /**
     * Proposes a command on a broker, which must lead the metadata group.
     *
     * @param image provides the broker's address
     */
    public CompletableFuture<Outcome> proposeMetadata(int brokerId, MetadataImage image, MetadataCommand command) {
        ProposeMetadataRequest request = ProposeMetadataRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setCommand(UnsafeByteOperations.unsafeWrap(CommandFormat.encode(command)))
                .build();
        return this.<ProposeMetadataResponse>call(
                        brokerId,
                        image,
                        PROPOSE_DEADLINE,
                        (stub, unaryObserver) -> stub.proposeMetadata(request, unaryObserver))
                .thenApply(response -> outcome(brokerId, response.getOutcome()));
    }

    static Outcome outcome(int brokerId, ByteString encoded) {
        try {
            return OutcomeFormat.decode(encoded.asReadOnlyByteBuffer());
        } catch (IOException undecodable) {
            throw new Refused(
                    ErrorCode.INTERNAL,
                    "broker " + brokerId + " sent a response that this release does not understand: " + undecodable,
                    Map.of(),
                    undecodable);
        }
    }

    /**
     * Follows the broker's metadata until the stream ends or the returned action is run.
     *
     * @param image provides the broker's address and the cluster id; the feed gets no older image
     * @param fingerprint of the image, to receive deltas from it; empty to start with a full image
     */
    public Runnable followMetadata(int brokerId, MetadataImage image, OptionalInt fingerprint, MetadataFeed feed) {
        Optional<HostPort> address = addressOf(brokerId, image);
        if (address.isEmpty()) {
            feed.onEnd(brokerId, "its address is unknown");
            return () -> {};
        }
        CancellableContext context = Context.ROOT.withCancellation();
        FollowMetadataRequest.Builder request = FollowMetadataRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setKnownVersion(image.version());
        fingerprint.ifPresent(request::setKnownFingerprint);
        Runnable stop = () -> context.cancel(null);
        MetadataReader reader = new MetadataReader(
                brokerId, image.version(), fingerprint.isPresent() ? Optional.of(image) : Optional.empty(), feed, stop);
        context.run(() -> stub(address.get()).followMetadata(request.build(), reader));
        return stop;
    }

    /** Asks a broker for the manifest of its replica of a group, in the form of {@code ReplicaManifest}. */
    public CompletableFuture<ByteBuffer> describeReplica(
            int brokerId, MetadataImage image, GroupId group, long minIndex, KnownPrefix known) {
        DescribeReplicaRequest request = DescribeReplicaRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setGroupId(group.toString())
                .setMinIndex(minIndex)
                .setKnownSegmentBase(known.segmentBase())
                .setKnownSegmentBytes(known.bytes())
                .setKnownEndOffset(known.endOffset())
                .build();
        return this.<DescribeReplicaResponse>call(
                        brokerId,
                        image,
                        DESCRIBE_DEADLINE,
                        (stub, unaryObserver) -> stub.describeReplica(request, unaryObserver))
                .thenApply(response -> response.getManifest().asReadOnlyByteBuffer());
    }

    /** Asks a broker for the progress of its replica of a group. Fails if it does not respond within two seconds. */
    public CompletableFuture<DescribeMemberResponse> describeMember(int brokerId, MetadataImage image, GroupId group) {
        DescribeMemberRequest request = DescribeMemberRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setGroupId(group.toString())
                .build();
        return call(
                brokerId, image, MEMBER_DEADLINE, (stub, unaryObserver) -> stub.describeMember(request, unaryObserver));
    }

    /** Asks a broker for the state of its replicas of these topics; empty if its release does not report that. */
    CompletableFuture<Optional<Map<PartitionId, ReplicaState>>> readReplicaStates(
            int brokerId, MetadataImage image, Collection<UUID> topics, Duration deadline) {
        ReadReplicaStatesRequest request = ReadReplicaStatesRequest.newBuilder()
                .setClusterId(image.clusterId())
                .addAllTopicIds(topics.stream().map(UUID::toString).toList())
                .build();
        return this.<ReadReplicaStatesResponse>call(
                        brokerId,
                        image,
                        deadline,
                        (stub, unaryObserver) -> stub.readReplicaStates(request, unaryObserver))
                .thenApply(response -> Optional.of(ReplicaStatesHandler.statesIn(response)))
                .exceptionallyCompose(failure -> RemoteErrors.isUnknownMethod(failure)
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }

    /** Reads bytes of a segment of a broker's replica. */
    public CompletableFuture<ByteBuffer> readSegment(
            int brokerId, MetadataImage image, GroupId group, long baseOffset, int position, int length) {
        ReadSegmentRequest request = ReadSegmentRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setGroupId(group.toString())
                .setBaseOffset(baseOffset)
                .setPosition(position)
                .setLength(length)
                .build();
        return this.<ReadSegmentResponse>call(
                        brokerId,
                        image,
                        READ_DEADLINE,
                        (stub, unaryObserver) -> stub.readSegment(request, unaryObserver))
                .thenApply(response -> response.getData().asReadOnlyByteBuffer());
    }

    /** Asks a broker for the digests of its replica's full segments. */
    CompletableFuture<DescribeSegmentsResponse> digests(int brokerId, MetadataImage image, GroupId group) {
        DescribeSegmentsRequest request = DescribeSegmentsRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setGroupId(group.toString())
                .build();
        return call(
                brokerId, image, READ_DEADLINE, (stub, unaryObserver) -> stub.describeSegments(request, unaryObserver));
    }

    /**
     * Asks a broker, which must lead the group, to add this broker's peer as a voter or to remove it.
     *
     * @param peer this broker's own
     * @param seeds the number of configured seeds if this broker is one of them, else 0
     */
    CompletableFuture<ChangePeerResponse> changePeer(
            int brokerId, MetadataImage image, GroupId group, Peer peer, boolean voter, int seeds, Duration deadline) {
        ChangePeerRequest request = ChangePeerRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setGroupId(group.toString())
                .setPeer(Voter.newBuilder()
                        .setPeerId(peer.id().value())
                        .setRaftHost(peer.host())
                        .setRaftPort(peer.port()))
                .setVoter(voter)
                .setSeeds(seeds)
                .build();
        return call(brokerId, image, deadline, (stub, unaryObserver) -> stub.changePeer(request, unaryObserver));
    }

    /** Asks a broker for the metadata voters, and remembers their addresses. */
    public CompletableFuture<DescribeVotersResponse> describeVoters(int brokerId, MetadataImage image) {
        DescribeVotersRequest request = DescribeVotersRequest.newBuilder()
                .setClusterId(image.clusterId())
                .build();
        return this.<DescribeVotersResponse>call(
                        brokerId,
                        image,
                        MEMBER_DEADLINE,
                        (stub, unaryObserver) -> stub.describeVoters(request, unaryObserver))
                .thenApply(response -> {
                    contacts.learned(response.getContactsList().stream()
                            .map(contact -> new VoterContact(
                                    contact.getBrokerId(), new HostPort(contact.getGrpcHost(), contact.getGrpcPort())))
                            .toList());
                    return response;
                });
    }

    /** Asks a voter for its metadata, in the format of a snapshot file. */
    CompletableFuture<ByteBuffer> readMetadataSnapshot(int brokerId, MetadataImage image, long minIndex) {
        ReadMetadataSnapshotRequest request = ReadMetadataSnapshotRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setMinIndex(minIndex)
                .build();
        return this.<ReadMetadataSnapshotResponse>call(
                        brokerId,
                        image,
                        READ_DEADLINE,
                        (stub, unaryObserver) -> stub.readMetadataSnapshot(request, unaryObserver))
                .thenApply(response -> response.getSnapshot().asReadOnlyByteBuffer());
    }

    /** Sends a heartbeat to a metadata voter. Completes with the cluster time if that voter leads. */
    public CompletableFuture<OptionalLong> heartbeat(
            int brokerId, MetadataImage image, PeerId self, Duration deadline) {
        HeartbeatRequest request = HeartbeatRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setPeerId(self.value())
                .build();
        return this.<HeartbeatResponse>call(
                        brokerId, image, deadline, (stub, unaryObserver) -> stub.heartbeat(request, unaryObserver))
                .thenApply(responded ->
                        responded.hasTimeMillis() ? OptionalLong.of(responded.getTimeMillis()) : OptionalLong.empty());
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
        ReadHighWatermarksRequest request = HighWatermarksHandler.request(image.clusterId(), partitions, positions);
        return this.<ReadHighWatermarksResponse>call(
                        brokerId,
                        image,
                        MEMBER_DEADLINE,
                        (stub, unaryObserver) -> stub.readHighWatermarks(request, unaryObserver))
                .thenApply(response -> HighWatermarksHandler.known(request, response));
    }

    /**
     * Waits up to two seconds until a broker has this image or a later one.
     *
     * @return whether it has; false also if it does not respond
     */
    public CompletableFuture<Boolean> awaitImage(int brokerId, MetadataImage image) {
        AwaitImageRequest request = AwaitImageRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setVersion(image.version())
                .build();
        return this.<AwaitImageResponse>call(
                        brokerId,
                        image,
                        MEMBER_DEADLINE,
                        (stub, unaryObserver) -> stub.awaitImage(request, unaryObserver))
                .thenApply(response -> response.getVersion() >= image.version())
                .exceptionally(noResponse -> false);
    }

    /** Asks the metadata leader for the replication progress of the voters. */
    public CompletableFuture<GroupProgress> describeQuorum(int brokerId, MetadataImage image) {
        DescribeQuorumRequest request = DescribeQuorumRequest.newBuilder()
                .setClusterId(image.clusterId())
                .build();
        return this.<DescribeQuorumResponse>call(
                        brokerId,
                        image,
                        MEMBER_DEADLINE,
                        (stub, unaryObserver) -> stub.describeQuorum(request, unaryObserver))
                .thenApply(LeaderRequestHandler::progressIn);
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
        return this.<HandOverResponse>call(
                brokerId, image, TRANSFER_DEADLINE, (stub, unaryObserver) -> stub.handOver(request, unaryObserver));
    }

    <T> CompletableFuture<T> call(
            int brokerId,
            MetadataImage image,
            Duration deadline,
            BiConsumer<InternalServiceStub, StreamObserver<T>> call) {
        Optional<HostPort> address = addressOf(brokerId, image);
        if (address.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new Refused(ErrorCode.BROKER_NOT_AVAILABLE, "the address of broker " + brokerId + " is unknown"));
        }
        UnaryObserver<T> unaryObserver = new UnaryObserver<>("broker " + brokerId);
        call.accept(stub(address.get()).withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS), unaryObserver);
        return unaryObserver.future.whenComplete((response, failure) -> {
            if (failure instanceof LogException refused && refused.code() == ErrorCode.BROKER_NOT_AVAILABLE) {
                contacts.failed(brokerId, address.get());
            }
        });
    }

    private Optional<HostPort> addressOf(int brokerId, MetadataImage image) {
        return image.broker(brokerId)
                .map(BrokerRegistration::grpc)
                .map(endpoint -> new HostPort(endpoint.host(), endpoint.port()))
                .or(() -> contacts.addressOf(brokerId));
    }

    private InternalServiceStub stub(HostPort address) {
        ManagedChannel channel = channels.computeIfAbsent(address, this::connect);
        channel.resetConnectBackoff(); // callers have their own, shorter backoff
        return InternalServiceGrpc.newStub(channel);
    }

    private ManagedChannel connect(HostPort address) {
        NettyChannelBuilder channel = network.channelTo(address);
        protection.accept(channel, address);
        return channel.executor(executor)
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .keepAliveTime(KEEPALIVE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(KEEPALIVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .build();
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }

    /** The one response of a unary call. */
    private static final class UnaryObserver<T> implements StreamObserver<T> {
        private final String broker;
        private final CompletableFuture<T> future = new CompletableFuture<>();

        UnaryObserver(String broker) {
            this.broker = broker;
        }

        @Override
        public void onNext(T response) {
            future.complete(response);
        }

        @Override
        public void onError(Throwable failure) {
            future.completeExceptionally(RemoteErrors.of(failure, broker));
        }

        @Override
        public void onCompleted() {
            future.completeExceptionally(
                    new Refused(ErrorCode.BROKER_NOT_AVAILABLE, broker + " ended the call without a response"));
        }
    }
}
