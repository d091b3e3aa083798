package io.flotilla.broker.peer.heartbeat;

import io.flotilla.broker.internal.v1.HeartbeatResponse;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.metadata.VoterMetadata;
import io.flotilla.broker.peer.InternalRequests;
import io.flotilla.broker.peer.PeerServer;
import io.flotilla.raftlog.raft.PeerId;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Serves Heartbeat while this broker is a metadata voter.
 *
 * @param tracker receives the sender of each heartbeat
 * @param time returns the cluster time in milliseconds; empty while this broker does not lead the metadata group
 */
public record HeartbeatService(Consumer<PeerId> tracker, Supplier<OptionalLong> time) {
    /** Acknowledges heartbeats for a voter that does not run a controller. */
    public static final HeartbeatService UNTRACKED = new HeartbeatService(sender -> {}, OptionalLong::empty);

    public void addTo(PeerServer server, Supplier<Optional<VoterMetadata>> voter) {
        server.serveWith(voter, InternalServiceGrpc.getHeartbeatMethod(), (present, request) -> {
            tracker.accept(InternalRequests.peerOf(request.getPeerId()));
            HeartbeatResponse.Builder response = HeartbeatResponse.newBuilder();
            time.get().ifPresent(response::setTimeMillis);
            return CompletableFuture.completedFuture(response.build());
        });
    }
}
