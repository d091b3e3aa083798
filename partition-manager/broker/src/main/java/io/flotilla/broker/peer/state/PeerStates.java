package io.flotilla.broker.peer.state;

import io.flotilla.broker.disk.DiskTimes;
import io.flotilla.broker.internal.v1.GetBrokerStateRequest;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.broker.peer.RemoteErrors;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.MetadataImage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * A cache of the other brokers' states. Reading a state refreshes it in the background, so a state that nobody reads costs no calls.
 *
 * <p>Threading: thread-safe. No method blocks or needs the request pool, whose threads may all wait for the disk.
 */
public final class PeerStates {
    private static final Duration LEADERSHIP_REFRESH = Duration.ofSeconds(2);

    /** How long a response is used after its refresh was due; longer than the time between two passes of the balancer. */
    private static final Duration EXPIRY = Duration.ofSeconds(7);

    /** Long enough for a broker with a slow network to find its successors. */
    static final Duration POLL_DEADLINE = Duration.ofSeconds(4);

    private final int self;
    private final Supplier<MetadataImage> image;
    private final PeerClient client;
    private final Map<Integer, Poll> polls = new ConcurrentHashMap<>();

    private record Response(BrokerState state, long requestedNanos) {}

    /** The latest call to a broker, and the response to the call before it. */
    private record Poll(
            long requestedNanos, CompletableFuture<Optional<BrokerState>> call, Optional<Response> previous) {
        Optional<Response> latest() {
            return call.isDone() ? call.join().map(state -> new Response(state, requestedNanos)) : previous;
        }
    }

    public PeerStates(int self, Supplier<MetadataImage> image, PeerClient client) {
        this.self = self;
        this.image = image;
        this.client = client;
    }

    /** Asks a broker whether it accepts leaderships, without the cache. Completes with false if it does not respond. */
    public CompletableFuture<Boolean> confirmAcceptsLeadership(int broker) {
        return fetch(broker, PeerClient.SHORT_DEADLINE)
                .thenApply(state -> state.filter(BrokerState::acceptsLeadership).isPresent());
    }

    /** Returns whether a broker has recently reported that it accepts leaderships. */
    public boolean acceptsLeadership(int broker) {
        return recent(broker, LEADERSHIP_REFRESH)
                .filter(response -> response.state().acceptsLeadership())
                .isPresent();
    }

    /** Returns the disk times of the other brokers that respond. */
    public List<DiskTimes> diskTimes(Duration refreshInterval) {
        return image.get().brokers().keySet().stream()
                .filter(broker -> broker != self)
                .flatMap(broker -> recent(broker, refreshInterval).stream())
                .map(response -> response.state().disk().after(since(response.requestedNanos())))
                .toList();
    }

    private Optional<Response> recent(int broker, Duration refreshInterval) {
        Poll poll = polls.get(broker);
        if (poll == null
                || (poll.call().isDone() && since(poll.requestedNanos()).compareTo(refreshInterval) >= 0)) {
            poll = new Poll(
                    System.nanoTime(), fetch(broker, POLL_DEADLINE), poll == null ? Optional.empty() : poll.latest());
            polls.put(broker, poll);
            polls.keySet().retainAll(image.get().brokers().keySet());
        }
        return poll.latest()
                .filter(response ->
                        since(response.requestedNanos()).minus(refreshInterval).compareTo(EXPIRY) < 0);
    }

    boolean hasReconnectedWithin(int broker, Duration period) {
        return image.get()
                .broker(broker)
                .filter(registered -> client.hasReconnectedWithin(registered, period))
                .isPresent();
    }

    /** Asks a broker, without the cache. The result is empty if it does not respond. */
    CompletableFuture<Optional<BrokerState>> fetch(int broker, Duration deadline) {
        MetadataImage known = image.get();
        Optional<BrokerRegistration> registered = known.broker(broker);
        if (registered.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        GetBrokerStateRequest request = GetBrokerStateRequest.newBuilder()
                .setClusterId(known.clusterId())
                .build();
        return client.callDirect(
                        registered.get(),
                        known.clusterId(),
                        deadline,
                        InternalServiceGrpc.getGetBrokerStateMethod(),
                        request)
                .thenApply(response -> Optional.of(BrokerState.of(response)))
                .exceptionally(failure -> RemoteErrors.isUnknownMethod(failure)
                        ? Optional.of(BrokerState.OLDER_RELEASE)
                        : Optional.empty());
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
