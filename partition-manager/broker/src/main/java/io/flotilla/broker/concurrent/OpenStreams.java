package io.flotilla.broker.concurrent;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The open gRPC streams, tracked so that a graceful shutdown can notify their clients and each can be checked periodically.
 *
 * <p>Threading: every method may be called by any thread.
 */
public final class OpenStreams {
    /** A stream whose client can be asked to disconnect. */
    public interface Stream {
        /** Finishes the work in progress, sends GoAway and ends the call. Returns at once. */
        void goAway();

        /** Checks whether this broker still serves what the stream uses. Called periodically; returns at once. */
        default void check() {}
    }

    private final Set<Stream> streams = ConcurrentHashMap.newKeySet();
    private volatile boolean closing;

    public void opened(Stream stream) {
        streams.add(stream);
        if (closing) {
            stream.goAway();
        }
    }

    public void closed(Stream stream) {
        streams.remove(stream);
    }

    /** Asks every client to disconnect, including those of streams that open later. */
    public void goAway() {
        closing = true;
        streams.forEach(Stream::goAway);
    }

    public void checkAll() {
        streams.forEach(Stream::check);
    }

    public int count() {
        return streams.size();
    }
}
