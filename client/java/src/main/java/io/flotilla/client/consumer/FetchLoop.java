package io.flotilla.client.consumer;

import io.flotilla.client.transport.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The event loop for the components of a {@link Fetcher}. Every task holds the fetcher's lock, so the components need
 * no locks of their own.
 *
 * <p>Threading: thread-safe.
 */
final class FetchLoop {
    private final EventLoop loop;
    private final Object lock;
    private final Runnable reconcile;
    private final AtomicBoolean reconcilePending = new AtomicBoolean();

    /**
     * @param lock the fetcher's lock
     * @param reconcile starts the lookups and streams that are missing; it takes the lock itself
     */
    FetchLoop(EventLoop loop, Object lock, Runnable reconcile) {
        this.loop = loop;
        this.lock = lock;
        this.reconcile = reconcile;
    }

    void execute(Runnable event) {
        loop.execute(() -> {
            synchronized (lock) {
                event.run();
            }
        });
    }

    /** Runs the action with the future's result or failure. */
    <T> void after(CompletableFuture<T> future, BiConsumer<@Nullable T, @Nullable Throwable> action) {
        loop.after(future, (result, thrown) -> {
            synchronized (lock) {
                action.accept(result, thrown);
            }
        });
    }

    /** Reconciles on the caller's thread. */
    void reconcile() {
        reconcile.run();
    }

    /** Reconciles on the loop. Requests that are made until then are coalesced. */
    void reconcileSoon() {
        if (reconcilePending.compareAndSet(false, true)) {
            loop.execute(() -> {
                reconcilePending.set(false);
                reconcile.run();
            });
        }
    }

    void reconcileIn(long nanos) {
        loop.schedule(reconcile, nanos);
    }

    /** Reconciles now and after each {@code nanos}, until the loop is closed. */
    void reconcileEvery(long nanos) {
        if (!loop.isClosed()) { // scheduled first, so that a failed run is not the last
            loop.schedule(() -> reconcileEvery(nanos), nanos);
        }
        reconcile.run();
    }
}
