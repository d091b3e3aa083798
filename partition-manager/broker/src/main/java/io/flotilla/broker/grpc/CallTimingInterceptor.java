package io.flotilla.broker.grpc;

import io.flotilla.broker.metrics.ClientMetrics;
import io.flotilla.protocol.v1.ProducerServiceGrpc;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/**
 * Measures the latency of clients' unary calls. Streams are long-lived and measure their own requests, and inter-broker calls are
 * not measured.
 */
final class CallTimingInterceptor implements ServerInterceptor {
    /** The common prefix of the client services' names, up to the last dot. */
    private static final String PACKAGE =
            ProducerServiceGrpc.SERVICE_NAME.substring(0, ProducerServiceGrpc.SERVICE_NAME.lastIndexOf('.') + 1);

    private final ClientMetrics metrics;

    CallTimingInterceptor(ClientMetrics metrics) {
        this.metrics = metrics;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        if (method.getType() != MethodType.UNARY || !method.getFullMethodName().startsWith(PACKAGE)) {
            return next.startCall(call, headers);
        }
        long beganNanos = System.nanoTime();
        ServerCall<Q, A> timed = new SimpleForwardingServerCall<>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
                metrics.called(String.valueOf(method.getBareMethodName()), beganNanos);
                super.close(status, trailers);
            }
        };
        return next.startCall(timed, headers);
    }
}
