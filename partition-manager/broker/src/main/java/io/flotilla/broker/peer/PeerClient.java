package io.flotilla.broker.peer;

import io.flotilla.broker.network.BrokerNetwork;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Carries the calls to other brokers, over one connection to each. The clients in the subpackages build the requests.
 *
 * <p>Threading: every method may be called by any thread.
 */
public final class PeerClient implements AutoCloseable {
    /** Largest message between brokers: a snapshot of the metadata with as many groups and transactional ids as it can have. */
    private static final int MESSAGE_BYTES_MAX = 96 << 20;

    /** The deadline of a call whose caller also wants to learn that a broker is down. */
    public static final Duration SHORT_DEADLINE = Duration.ofSeconds(2);

    /** A dead connection is detected after the interval plus the timeout. */
    private static final Duration KEEPALIVE_INTERVAL = Duration.ofSeconds(10);

    private static final Duration KEEPALIVE_TIMEOUT = Duration.ofSeconds(5);

    private final VoterContacts contacts;
    private final Executor executor;
    private final BrokerNetwork network;
    private final BiConsumer<NettyChannelBuilder, HostPort> protection;

    /** One for each address that a broker of the cluster has had since this process started. */
    private final Map<HostPort, ManagedChannel> channels = new ConcurrentHashMap<>();

    /**
     * @param contacts the addresses of brokers that are not in the metadata yet
     * @param executor runs callbacks
     * @param network carries the connections
     * @param protection decides between TLS and plain text for the channel to an address
     */
    public PeerClient(
            VoterContacts contacts,
            Executor executor,
            BrokerNetwork network,
            BiConsumer<NettyChannelBuilder, HostPort> protection) {
        this.protection = protection;
        this.contacts = contacts;
        this.executor = executor;
        this.network = network;
    }

    public VoterContacts contacts() {
        return contacts;
    }

    /** Calls whichever broker is at an address. Fails with a {@link LogException}. */
    public <Q, R> CompletableFuture<R> call(
            HostPort address, Duration deadline, MethodDescriptor<Q, R> method, Q request) {
        return send(address.toString(), address, deadline, method, request);
    }

    /** Calls a broker at its address in the image, or else in the contacts. Fails with a {@link LogException}. */
    public <Q, R> CompletableFuture<R> call(
            int brokerId, MetadataImage image, Duration deadline, MethodDescriptor<Q, R> method, Q request) {
        Optional<HostPort> address = contacts.addressOf(brokerId, image);
        if (address.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new Refused(ErrorCode.BROKER_NOT_AVAILABLE, "the address of broker " + brokerId + " is unknown"));
        }
        return send("broker " + brokerId, address.get(), deadline, method, request)
                .whenComplete((response, failure) -> {
                    if (failure instanceof LogException refused && refused.code() == ErrorCode.BROKER_NOT_AVAILABLE) {
                        contacts.failed(brokerId, address.get());
                    }
                });
    }

    private <Q, R> CompletableFuture<R> send(
            String broker, HostPort address, Duration deadline, MethodDescriptor<Q, R> method, Q request) {
        Channel channel = channelTo(address);
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
        UnaryObserver<R> response = new UnaryObserver<>(broker);
        ClientCalls.asyncUnaryCall(channel.newCall(method, options), request, response);
        return response.future;
    }

    /** Returns the connection to an address, for a streaming call. */
    public Channel channelTo(HostPort address) {
        ManagedChannel channel = channels.computeIfAbsent(address, this::connect);
        channel.resetConnectBackoff(); // callers have their own, shorter backoff
        return channel;
    }

    private ManagedChannel connect(HostPort address) {
        NettyChannelBuilder channel = network.channelTo(address);
        protection.accept(channel, address);
        return channel.executor(executor)
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .keepAliveTime(KEEPALIVE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(KEEPALIVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .build();
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }

    /** The one response of a unary call. */
    private static final class UnaryObserver<T> implements StreamObserver<T> {
        private final String broker;
        private final CompletableFuture<T> future = new CompletableFuture<>();

        UnaryObserver(String broker) {
            this.broker = broker;
        }

        @Override
        public void onNext(T response) {
            future.complete(response);
        }

        @Override
        public void onError(Throwable failure) {
            future.completeExceptionally(RemoteErrors.of(failure, broker));
        }

        @Override
        public void onCompleted() {
            future.completeExceptionally(
                    new Refused(ErrorCode.BROKER_NOT_AVAILABLE, broker + " ended the call without a response"));
        }
    }
}
