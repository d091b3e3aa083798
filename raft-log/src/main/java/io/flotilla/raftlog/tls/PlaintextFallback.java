package io.flotilla.raftlog.tls;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Chooses between TLS and plaintext for connections to one peer during a rolling switch between them. Only the attempt
 * directly after a failed handshake uses plaintext, so every peer that supports TLS gets it.
 *
 * <p>Threading: thread-safe.
 */
public final class PlaintextFallback {
    private final AtomicBoolean plainNext = new AtomicBoolean();

    /** Reports that the peer accepted the connection but did not complete a handshake. */
    public void handshakeFailed() {
        plainNext.set(true);
    }

    /** Starts a connection attempt, and returns whether it uses plaintext. */
    public boolean usePlaintext() {
        return plainNext.getAndSet(false);
    }
}
