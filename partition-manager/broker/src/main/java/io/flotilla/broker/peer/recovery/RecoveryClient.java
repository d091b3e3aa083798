package io.flotilla.broker.peer.recovery;

import com.google.protobuf.InvalidProtocolBufferException;
import io.flotilla.broker.formation.IdentifyClient;
import io.flotilla.broker.internal.v1.DescribeSurvivorRequest;
import io.flotilla.broker.internal.v1.DescribeSurvivorResponse;
import io.flotilla.broker.internal.v1.ForwardRecoveryRequest;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.broker.peer.RemoteErrors;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.v1.RecoverClusterResponse;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Calls the {@link ClusterRecovery} of other brokers. Threading: thread-safe. */
public final class RecoveryClient {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /** A broker that does not identify itself in this time counts as lost. */
    private static final Duration LOST_AFTER = Duration.ofMillis(2_500);

    /** The first call to a broker that has just come back fails while the connection is made. */
    private static final Executor RETRY = CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS, Runnable::run);

    private final PeerClient peerClient;
    private final IdentifyClient identify;

    public RecoveryClient(PeerClient peerClient, IdentifyClient identify) {
        this.peerClient = peerClient;
        this.identify = identify;
    }

    /** Collects the reports of all known brokers. Fails if one of them runs but gives none, since it is not lost. */
    CompletableFuture<Survivors> survey(DescribeSurvivorResponse own, MetadataImage image) {
        var calls = identify.otherBrokers(image).stream()
                .map(id -> reportOf(id, image))
                .toList();
        return CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new))
                .thenApply(all -> new Survivors(
                        Stream.concat(Stream.of(own), calls.stream().flatMap(call -> call.join().stream()))
                                .toList()));
    }

    private CompletableFuture<Optional<DescribeSurvivorResponse>> reportOf(int brokerId, MetadataImage image) {
        return identify.membershipOf(brokerId, image)
                .thenComposeAsync(
                        first -> first.isPresent()
                                ? CompletableFuture.completedFuture(first)
                                : identify.membershipOf(brokerId, image),
                        RETRY)
                .completeOnTimeout(Optional.empty(), LOST_AFTER.toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(running -> running.isEmpty()
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : describe(brokerId, image).thenApply(Optional::of));
    }

    private CompletableFuture<DescribeSurvivorResponse> describe(int brokerId, MetadataImage image) {
        DescribeSurvivorRequest request = DescribeSurvivorRequest.newBuilder()
                .setClusterId(image.clusterId())
                .build();
        return peerClient
                .call(brokerId, image, DEADLINE, InternalServiceGrpc.getDescribeSurvivorMethod(), request)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        RemoteErrors.isUnknownMethod(failure)
                                ? new Refused(
                                        ErrorCode.UNSUPPORTED_VERSION,
                                        "the release of broker " + brokerId
                                                + " cannot recover a cluster; start this release on it")
                                : failure));
    }

    CompletableFuture<RecoverClusterResponse> forward(int brokerId, MetadataImage image, List<Integer> lost, int hops) {
        ForwardRecoveryRequest request = ForwardRecoveryRequest.newBuilder()
                .setClusterId(image.clusterId())
                .addAllLostBrokerIds(lost)
                .setHops(hops)
                .build();
        return peerClient
                .call(brokerId, image, DEADLINE, InternalServiceGrpc.getForwardRecoveryMethod(), request)
                .thenApply(response -> {
                    try {
                        return RecoverClusterResponse.parseFrom(response.getResponse());
                    } catch (InvalidProtocolBufferException malformed) {
                        throw new UncheckedIOException(malformed);
                    }
                });
    }
}
