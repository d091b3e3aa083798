package io.flotilla.broker.peer.files;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.flotilla.broker.internal.v1.DescribeReplicaRequest;
import io.flotilla.broker.internal.v1.DescribeReplicaResponse;
import io.flotilla.broker.internal.v1.DescribeSegmentsRequest;
import io.flotilla.broker.internal.v1.DescribeSegmentsResponse;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.internal.v1.ReadSegmentRequest;
import io.flotilla.broker.internal.v1.ReadSegmentResponse;
import io.flotilla.broker.peer.InternalRequests;
import io.flotilla.broker.peer.PeerServer;
import io.flotilla.broker.throttle.ReplicationThrottle;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.catchup.ReplicaSource;
import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.partition.replica.ReplicaExports;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Serves this broker's replica files to other brokers. It has its own threads, because the first manifest of a large replica
 * requires reading all of it, and clients must not wait for that.
 *
 * <p>Threading: safe for all threads.
 */
public final class ReplicaFilesService implements AutoCloseable {
    private static final int THREADS = 2;
    private static final int WAITING_MAX = 64;
    private static final int LENGTH_MAX = 16 << 20;

    private final ReplicaExports exports;
    private final ReplicationThrottle throttle;
    private final ThreadPoolExecutor threads;

    /** @param throttle of what this broker sends */
    public ReplicaFilesService(ReplicaExports exports, ReplicationThrottle throttle) {
        this.throttle = throttle;
        this.exports = exports;
        AtomicInteger number = new AtomicInteger();
        this.threads = new ThreadPoolExecutor(
                THREADS, THREADS, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(WAITING_MAX), task -> {
                    Thread thread = new Thread(task, "flotilla-served-replicas-" + number.getAndIncrement());
                    thread.setDaemon(true);
                    return thread;
                });
        this.threads.allowCoreThreadTimeOut(true);
    }

    public void addTo(PeerServer server) {
        server.serveAsync(InternalServiceGrpc.getDescribeReplicaMethod(), this::describe);
        server.serveAsync(InternalServiceGrpc.getReadSegmentMethod(), this::read);
        server.serve(InternalServiceGrpc.getDescribeSegmentsMethod(), this::digests);
    }

    CompletableFuture<DescribeReplicaResponse> describe(DescribeReplicaRequest request) {
        GroupId group = InternalRequests.groupOf(request.getGroupId());
        KnownPrefix known = prefixOf(request);
        return run(() -> DescribeReplicaResponse.newBuilder()
                .setManifest(UnsafeByteOperations.unsafeWrap(
                        exports.manifest(group, request.getMinIndex(), known).encode()))
                .setConfiguration(exports.configuration(group)
                        .map(entry -> ByteString.copyFrom(entry))
                        .orElse(ByteString.EMPTY))
                .build());
    }

    private static KnownPrefix prefixOf(DescribeReplicaRequest request) {
        try {
            return new KnownPrefix(
                    request.getKnownSegmentBase(), request.getKnownSegmentBytes(), request.getKnownEndOffset());
        } catch (IllegalArgumentException malformed) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST, "the known prefix is malformed: " + malformed, Map.of(), malformed);
        }
    }

    private CompletableFuture<ReadSegmentResponse> read(ReadSegmentRequest request) {
        GroupId group = InternalRequests.groupOf(request.getGroupId());
        if (request.getBaseOffset() < 0
                || request.getPosition() < 0
                || request.getLength() < 1
                || request.getLength() > LENGTH_MAX) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "cannot read " + request.getLength() + " bytes from byte " + request.getPosition() + " of segment "
                            + request.getBaseOffset() + "; ask for 1 to " + LENGTH_MAX);
        }
        ReplicationThrottle.Grant grant = throttle.reserve(group, request.getLength());
        Work<ReadSegmentResponse> read = () -> ReadSegmentResponse.newBuilder()
                .setData(UnsafeByteOperations.unsafeWrap(
                        exports.read(group, request.getBaseOffset(), request.getPosition(), grant.bytes())))
                .build();
        return grant.delay().isZero()
                ? run(read)
                : new CompletableFuture<Work<ReadSegmentResponse>>()
                        .completeOnTimeout(read, grant.delay().toNanos(), TimeUnit.NANOSECONDS)
                        .thenCompose(this::run);
    }

    private DescribeSegmentsResponse digests(DescribeSegmentsRequest request) {
        try {
            return DigestMessages.encode(exports.digests(InternalRequests.groupOf(request.getGroupId())));
        } catch (ReplicaSource.Gone gone) {
            throw new Refused(ErrorCode.BROKER_NOT_AVAILABLE, String.valueOf(gone.getMessage()), Map.of(), gone);
        }
    }

    private interface Work<T> {
        T run() throws IOException;
    }

    private <T> CompletableFuture<T> run(Work<T> work) {
        CompletableFuture<T> response = new CompletableFuture<>();
        try {
            threads.execute(() -> {
                try {
                    response.complete(work.run());
                } catch (IOException unavailable) {
                    response.completeExceptionally(new Refused(
                            ErrorCode.BROKER_NOT_AVAILABLE,
                            String.valueOf(unavailable.getMessage()),
                            Map.of(),
                            unavailable));
                } catch (RuntimeException | Error failure) {
                    response.completeExceptionally(failure);
                }
            });
        } catch (RejectedExecutionException full) {
            response.completeExceptionally(new Refused(
                    ErrorCode.OVERLOADED,
                    WAITING_MAX + " calls for replicas' files are already waiting; try again",
                    Map.of(),
                    full));
        }
        return response;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
