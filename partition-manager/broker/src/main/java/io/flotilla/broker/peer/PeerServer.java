package io.flotilla.broker.peer;

import com.google.protobuf.Message;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves methods to the brokers of one cluster. Each request must have a field {@code cluster_id}, and fails with INVALID_REQUEST
 * if that names another cluster. Serving a method again replaces its handler.
 *
 * <p>Threading: thread-safe. Handlers run on the request pool.
 */
public final class PeerServer {
    /** Handles a call with a stream of responses. */
    public interface StreamHandler<C, Q, R> {
        void handle(C component, Q request, ServerCallStreamObserver<R> call);
    }

    private final InternalEndpoint endpoint;
    private final String clusterId;

    public PeerServer(InternalEndpoint endpoint, String clusterId) {
        this.endpoint = endpoint;
        this.clusterId = clusterId;
    }

    public <Q extends Message, R> void serve(MethodDescriptor<Q, R> method, Function<Q, R> handler) {
        serveAsync(method, request -> CompletableFuture.completedFuture(handler.apply(request)));
    }

    public <Q extends Message, R> void serveAsync(
            MethodDescriptor<Q, R> method, Function<Q, CompletableFuture<R>> handler) {
        endpoint.put(method, (request, call) -> endpoint.respond(call, handler.apply(requireCluster(request))));
    }

    /** Serves a method with a component that this broker has only at times. Without it, calls fail with BROKER_NOT_AVAILABLE. */
    public <C, Q extends Message, R> void serveWith(
            Supplier<Optional<C>> component,
            MethodDescriptor<Q, R> method,
            BiFunction<C, Q, CompletableFuture<R>> handler) {
        serveStreamWith(
                component, method, (present, request, call) -> endpoint.respond(call, handler.apply(present, request)));
    }

    /** Like {@link #serveWith}, for a stream of responses. */
    public <C, Q extends Message, R> void serveStreamWith(
            Supplier<Optional<C>> component, MethodDescriptor<Q, R> method, StreamHandler<C, Q, R> handler) {
        endpoint.put(method, (request, call) -> {
            C present = component.get().orElseThrow(() -> InternalEndpoint.notAvailable(method));
            handler.handle(present, requireCluster(request), call);
        });
    }

    private <Q extends Message> Q requireCluster(Q request) {
        Object requested = request.getField(request.getDescriptorForType().findFieldByName("cluster_id"));
        if (!clusterId.equals(requested)) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST, "this broker belongs to cluster " + clusterId + ", not to " + requested);
        }
        return request;
    }
}
