package io.flotilla.broker.grpc;

import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.network.ClientGate;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/** Fails new calls with BROKER_NOT_AVAILABLE while the {@link ClientGate} is closed, except those that report why. */
record IsolationInterceptor(ClientGate gate, ErrorResponses errors) implements ServerInterceptor {

    boolean refuses(MethodDescriptor<?, ?> method) {
        return switch (gate.state()) {
            case OPEN -> false;
            case ISOLATED -> !CallExecutors.isStatus(method);
            // The metadata may have no quorum until another broker has caught up from this one.
            case AWAITING_METADATA ->
                !CallExecutors.isStatus(method) && !InternalServiceGrpc.SERVICE_NAME.equals(method.getServiceName());
        };
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!refuses(call.getMethodDescriptor())) {
            return next.startCall(call, headers);
        }
        errors.close(
                call,
                new Refused(
                        ErrorCode.BROKER_NOT_AVAILABLE,
                        "the broker's disk has stalled, and it has not rejoined its cluster yet; ask another broker"));
        return new ServerCall.Listener<>() {};
    }
}
