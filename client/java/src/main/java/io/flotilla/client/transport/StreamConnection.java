package io.flotilla.client.transport;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A connection for streams that counts its open calls. A slot must be reserved before each call.
 *
 * <p>Threading: thread-safe.
 */
final class StreamConnection extends Channel {
    private final ManagedChannel channel;
    private final AtomicInteger streams = new AtomicInteger();

    StreamConnection(ManagedChannel channel) {
        this.channel = channel;
    }

    ManagedChannel channel() {
        return channel;
    }

    /** Reserves a slot for one call. It must not be called concurrently. */
    boolean tryReserve(int streamsMax) {
        if (streams.get() >= streamsMax) {
            return false;
        }
        streams.incrementAndGet();
        return true;
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        return new SimpleForwardingClientCall<>(channel.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                streams.decrementAndGet();
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    @Override
    public String authority() {
        return channel.authority();
    }
}
