package io.flotilla.broker.grpc;

import io.flotilla.protocol.v1.ClusterServiceGrpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import java.util.Set;
import java.util.concurrent.Executor;

/** Chooses the threads of a call. A call for this broker's state, or one that is refused, must not wait for requests that hang. */
record CallExecutors(Executor requests, Executor status, IsolationInterceptor isolation)
        implements ServerCallExecutorSupplier {
    private static final Set<String> STATUS_METHODS =
            Set.of(ClusterServiceGrpc.getDescribeBrokerMethod().getFullMethodName());

    @Override
    public <Q, R> Executor getExecutor(ServerCall<Q, R> call, Metadata headers) {
        MethodDescriptor<Q, R> method = call.getMethodDescriptor();
        return isStatus(method) || isolation.refuses(method) ? status : requests;
    }

    static boolean isStatus(MethodDescriptor<?, ?> method) {
        return STATUS_METHODS.contains(method.getFullMethodName());
    }
}
