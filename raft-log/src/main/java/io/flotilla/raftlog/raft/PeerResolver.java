package io.flotilla.raftlog.raft;

import io.flotilla.protocol.address.HostPort;
import java.util.concurrent.CompletableFuture;

/** Finds the current address of a peer's Raft port. A group's configuration only has the one at which the peer joined. */
@FunctionalInterface
public interface PeerResolver {
    /**
     * Called before each attempt to connect, by any thread. It must not block.
     *
     * @return completes in bounded time, exceptionally if the peer was not found
     */
    CompletableFuture<HostPort> resolve(PeerId peer);
}
