package io.flotilla.broker.network;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * Disconnects and refuses the clients of a broker whose disk is stalled, so that they go to another broker without waiting for
 * their timeouts. They are admitted again when the broker has current metadata, because the old metadata may name this
 * broker as a leader or as the coordinator. That wait is bounded, because partitions work without the metadata.
 *
 * <p>Threading: thread-safe; one thread at a time calls {@link #update}.
 */
public final class ClientGate {
    /** Two stall timeouts, at the rate of the detector's checks. */
    static final int AWAITING_UPDATES_MAX = 40;

    /** A listener for clients. */
    public interface Listener {
        /** Closes the connections, without waiting for their requests. */
        void suspend();

        /** Is called again at the next update if it fails. */
        default void resume() throws IOException {}
    }

    public enum State {
        OPEN,
        ISOLATED,
        AWAITING_METADATA
    }

    private final Supplier<CompletableFuture<Boolean>> refreshMetadata;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile State state = State.OPEN;
    private int updatesLeft;
    private CompletableFuture<Boolean> refresh = CompletableFuture.completedFuture(false);

    /** @param refreshMetadata returns at once; completes with whether this broker has every change made before the call */
    public ClientGate(Supplier<CompletableFuture<Boolean>> refreshMetadata) {
        this.refreshMetadata = refreshMetadata;
    }

    public void addListener(Listener listener) {
        listeners.add(listener);
    }

    public State state() {
        return state;
    }

    /**
     * Suspends or resumes the listeners. Call it periodically.
     *
     * @throws IOException if a port cannot be opened again
     */
    public void update(boolean isolated) throws IOException {
        if (isolated && state != State.ISOLATED) {
            state = State.ISOLATED;
            updatesLeft = AWAITING_UPDATES_MAX;
            refresh = CompletableFuture.completedFuture(false);
            listeners.forEach(Listener::suspend);
        } else if (!isolated && state != State.OPEN) {
            state = State.AWAITING_METADATA;
            updatesLeft = Math.max(0, updatesLeft - 1);
            if (updatesLeft == 0 || hasCurrentMetadata()) {
                for (Listener listener : listeners) {
                    listener.resume();
                }
                state = State.OPEN;
            }
        }
    }

    private boolean hasCurrentMetadata() {
        if (refresh.isDone() && !refresh.join()) {
            refresh = refreshMetadata.get().exceptionally(noLeader -> false);
        }
        return refresh.getNow(false);
    }
}
