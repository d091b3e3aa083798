package io.flotilla.broker.grpc.auth;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.ServerCall;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for a call whose login is still being checked. No message arrives meanwhile, since none was requested. Other events
 * are replayed when the call starts.
 *
 * <p>Threading: its lock serializes the call's callbacks.
 */
final class DeferredCallListener<Q> extends ServerCall.Listener<Q> {
    @GuardedBy("this")
    private ServerCall.@Nullable Listener<Q> begun;

    @GuardedBy("this")
    private boolean ready;

    @GuardedBy("this")
    private boolean halfClosed;

    @GuardedBy("this")
    private boolean cancelled;

    /** Starts the call, unless the client has cancelled it. */
    synchronized void release(Supplier<ServerCall.Listener<Q>> begin) {
        if (cancelled) {
            return;
        }
        ServerCall.Listener<Q> listener = begin.get();
        begun = listener;
        if (ready) {
            listener.onReady();
        }
        if (halfClosed) {
            listener.onHalfClose();
        }
    }

    @Override
    public synchronized void onMessage(Q message) {
        if (begun == null) {
            throw new IllegalStateException("received a message that was not requested");
        }
        begun.onMessage(message);
    }

    @Override
    public synchronized void onReady() {
        ready = true;
        if (begun != null) {
            begun.onReady();
        }
    }

    @Override
    public synchronized void onHalfClose() {
        halfClosed = true;
        if (begun != null) {
            begun.onHalfClose();
        }
    }

    @Override
    public synchronized void onCancel() {
        cancelled = true;
        if (begun != null) {
            begun.onCancel();
        }
    }

    @Override
    public synchronized void onComplete() {
        if (begun != null) {
            begun.onComplete();
        }
    }
}
