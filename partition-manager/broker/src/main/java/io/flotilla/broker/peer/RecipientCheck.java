package io.flotilla.broker.peer;

import io.flotilla.broker.identity.Identity;
import io.flotilla.broker.identity.Membership;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import java.util.function.Supplier;

/**
 * Rejects a call that is meant for the broker that had this address before. The caller gets BROKER_NOT_AVAILABLE and searches
 * again. Calls that name no recipient pass: Identify, and those of releases before 0.4.0.
 */
final class RecipientCheck implements ServerInterceptor {
    private static final Metadata.Key<String> RECIPIENT =
            Metadata.Key.of("flotilla-recipient", Metadata.ASCII_STRING_MARSHALLER);

    private final Supplier<Identity> identity;

    RecipientCheck(Supplier<Identity> identity) {
        this.identity = identity;
    }

    /** Returns a channel whose calls name their recipient. */
    static Channel addressedTo(int brokerId, String clusterId, Channel channel) {
        Metadata headers = new Metadata();
        headers.put(RECIPIENT, name(brokerId, clusterId));
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String recipient = headers.get(RECIPIENT);
        Identity self = identity.get();
        String own =
                name(self.nodeId(), self.membership().map(Membership::clusterId).orElse("none"));
        if (recipient == null || recipient.equals(own)) {
            return next.startCall(call, headers);
        }
        call.close(Status.UNAVAILABLE.withDescription("its address belongs to broker@cluster " + own), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private static String name(int brokerId, String clusterId) {
        return brokerId + "@" + clusterId;
    }
}
