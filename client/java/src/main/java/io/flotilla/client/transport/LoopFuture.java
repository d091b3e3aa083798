package io.flotilla.client.transport;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A future that an {@link EventLoop} completes. Callbacks run on the loop's thread, so a callback that blocked on such
 * a future would deadlock the loop. Blocking on that thread therefore fails immediately.
 */
public final class LoopFuture<T extends @Nullable Object> extends CompletableFuture<T> {
    private final EventLoop loop;

    /** The future that the loop completes; it differs from this one in a dependent stage. */
    private final CompletableFuture<?> origin;

    public LoopFuture(EventLoop loop) {
        this.loop = loop;
        this.origin = this;
    }

    private LoopFuture(EventLoop loop, CompletableFuture<?> origin) {
        this.loop = loop;
        this.origin = origin;
    }

    private void requireWaitable() {
        if (!isDone() && !origin.isDone()) {
            loop.requireOutside();
        }
    }

    /** @throws IllegalStateException if called by a callback that keeps this future from completing */
    @Override
    public T join() {
        requireWaitable();
        return super.join();
    }

    /** @throws IllegalStateException if called by a callback that keeps this future from completing */
    @Override
    public T get() throws InterruptedException, ExecutionException {
        requireWaitable();
        return super.get();
    }

    /** @throws IllegalStateException if called by a callback that keeps this future from completing */
    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        requireWaitable();
        return super.get(timeout, unit);
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
        return new LoopFuture<>(loop, origin);
    }
}
