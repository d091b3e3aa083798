package io.flotilla.client.producer;

import io.flotilla.client.transport.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * A sender's single timer. It may fire earlier than last requested, but never later.
 *
 * <p>Threading: confined to the sender thread, on which it fires.
 */
final class SenderTimer {
    private final EventLoop loop;
    private final Runnable action;
    private EventLoop.@Nullable Timer timer;
    private long atNanos;

    SenderTimer(EventLoop loop, Runnable action) {
        this.loop = loop;
        this.action = action;
    }

    /** Fires within {@code nanos}; {@link Long#MAX_VALUE} requests nothing. */
    void fireWithin(long nanos, long nowNanos) {
        if (nanos == Long.MAX_VALUE) {
            return;
        }
        long at = nowNanos + nanos;
        if (timer != null && atNanos - at <= 0 && atNanos - nowNanos > 0) {
            return;
        }
        cancel();
        atNanos = at;
        timer = loop.schedule(this::fire, nanos);
    }

    private void fire() {
        timer = null;
        if (!loop.isClosed()) {
            action.run();
        }
    }

    void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
