package io.flotilla.broker.peer.files;

import io.flotilla.broker.internal.v1.DescribeReplicaRequest;
import io.flotilla.broker.internal.v1.DescribeReplicaResponse;
import io.flotilla.broker.internal.v1.DescribeSegmentsRequest;
import io.flotilla.broker.internal.v1.DescribeSegmentsResponse;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.internal.v1.ReadSegmentRequest;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.raft.GroupId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Calls the {@link ReplicaFilesService} of other brokers. Threading: thread-safe. */
final class ReplicaFilesClient {
    /** The called broker reads the replica's segments once. Its progress carries over to the next call. */
    private static final Duration DESCRIBE_DEADLINE = Duration.ofMinutes(1);

    private static final Duration READ_DEADLINE = Duration.ofSeconds(10);

    private final PeerClient peerClient;

    ReplicaFilesClient(PeerClient peerClient) {
        this.peerClient = peerClient;
    }

    /** Asks a broker for the manifest and the Raft configuration of its replica of a group. */
    CompletableFuture<DescribeReplicaResponse> describeReplica(
            int brokerId, MetadataImage image, GroupId group, long minIndex, KnownPrefix known) {
        DescribeReplicaRequest request = DescribeReplicaRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setGroupId(group.toString())
                .setMinIndex(minIndex)
                .setKnownSegmentBase(known.segmentBase())
                .setKnownSegmentBytes(known.bytes())
                .setKnownEndOffset(known.endOffset())
                .build();
        return peerClient.call(
                brokerId, image, DESCRIBE_DEADLINE, InternalServiceGrpc.getDescribeReplicaMethod(), request);
    }

    /** Reads bytes of a segment of a broker's replica. */
    CompletableFuture<ByteBuffer> readSegment(
            int brokerId, MetadataImage image, GroupId group, long baseOffset, int position, int length) {
        ReadSegmentRequest request = ReadSegmentRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setGroupId(group.toString())
                .setBaseOffset(baseOffset)
                .setPosition(position)
                .setLength(length)
                .build();
        return peerClient
                .call(brokerId, image, READ_DEADLINE, InternalServiceGrpc.getReadSegmentMethod(), request)
                .thenApply(response -> response.getData().asReadOnlyByteBuffer());
    }

    /** Asks a broker for the digests of its replica's full segments. */
    CompletableFuture<DescribeSegmentsResponse> digests(int brokerId, MetadataImage image, GroupId group) {
        DescribeSegmentsRequest request = DescribeSegmentsRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setGroupId(group.toString())
                .build();
        return peerClient.call(
                brokerId, image, READ_DEADLINE, InternalServiceGrpc.getDescribeSegmentsMethod(), request);
    }
}
