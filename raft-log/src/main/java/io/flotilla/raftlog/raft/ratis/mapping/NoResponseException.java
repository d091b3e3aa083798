package io.flotilla.raftlog.raft.ratis.mapping;

import java.io.IOException;

/**
 * Thrown when a request gets no response: the peer is unreachable, the connection was lost, or the peer rejected the
 * request.
 */
public final class NoResponseException extends IOException {
    private static final long serialVersionUID = 1;

    public NoResponseException(String message) {
        super(message);
    }
}
