package io.flotilla.broker.peer.recovery;

import io.flotilla.broker.identity.Membership;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the calls between brokers that use different metadata groups, except Identify. A header names the caller's group. A
 * cluster that was never recovered sends none, like the releases that do not know the header.
 *
 * <p>Threading: thread-safe.
 */
public final class RecoveryFence implements ClientInterceptor, ServerInterceptor {
    private static final Metadata.Key<String> GROUP =
            Metadata.Key.of("flotilla-metadata-group", Metadata.ASCII_STRING_MARSHALLER);

    private volatile @Nullable String group;

    /** Sets the group that this broker uses until it restarts. Call this before any call other than Identify is made or served. */
    public void enter(Membership membership) {
        group = membership.recoveries().isEmpty()
                ? null
                : membership.metadataGroup().toString();
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        String own = group;
        if (own == null) {
            return next.newCall(method, options);
        }
        Metadata headers = new Metadata();
        headers.put(GROUP, own);
        return MetadataUtils.newAttachHeadersInterceptor(headers).interceptCall(method, options, next);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (Objects.equals(group, headers.get(GROUP))
                || call.getMethodDescriptor()
                        .getFullMethodName()
                        .equals(InternalServiceGrpc.getIdentifyMethod().getFullMethodName())) {
            return next.startCall(call, headers);
        }
        call.close(
                Status.UNAVAILABLE.withDescription(
                        "the cluster was recovered, and only one of the two brokers has joined the recovered cluster;"
                                + " the other joins by itself if its release is newer than 0.3.0"),
                new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
