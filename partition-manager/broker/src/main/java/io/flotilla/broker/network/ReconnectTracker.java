package io.flotilla.broker.network;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.Attributes;
import io.grpc.ClientTransportFilter;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Records when a channel last replaced its connection. gRPC does that unnoticed by its callers, unless a call is in flight.
 *
 * <p>Threading: thread-safe.
 */
public final class ReconnectTracker extends ClientTransportFilter {
    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private boolean hasConnected;

    @GuardedBy("this")
    private OptionalLong reconnectedNanos = OptionalLong.empty();

    public ReconnectTracker(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    @Override
    public synchronized Attributes transportReady(Attributes attributes) {
        if (hasConnected) {
            reconnectedNanos = OptionalLong.of(nanoTime.getAsLong());
        }
        hasConnected = true;
        return attributes;
    }

    public synchronized boolean hasReconnectedWithin(Duration period) {
        return reconnectedNanos.isPresent() && nanoTime.getAsLong() - reconnectedNanos.getAsLong() < period.toNanos();
    }
}
