package io.flotilla.broker.peer.heartbeat;

import io.flotilla.broker.internal.v1.HeartbeatRequest;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Calls the {@link HeartbeatService} of other brokers. Threading: thread-safe. */
public final class HeartbeatClient {
    private final PeerClient peerClient;

    public HeartbeatClient(PeerClient peerClient) {
        this.peerClient = peerClient;
    }

    /** Sends a heartbeat to a metadata voter. Completes with the cluster time if that voter leads. */
    CompletableFuture<OptionalLong> heartbeat(int brokerId, MetadataImage image, PeerId self, Duration deadline) {
        HeartbeatRequest request = HeartbeatRequest.newBuilder()
                .setClusterId(image.clusterId())
                .setPeerId(self.value())
                .build();
        return peerClient
                .call(brokerId, image, deadline, InternalServiceGrpc.getHeartbeatMethod(), request)
                .thenApply(responded ->
                        responded.hasTimeMillis() ? OptionalLong.of(responded.getTimeMillis()) : OptionalLong.empty());
    }
}
