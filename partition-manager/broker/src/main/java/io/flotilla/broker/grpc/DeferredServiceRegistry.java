package io.flotilla.broker.grpc;

import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.util.MutableHandlerRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The registry of the client services, which exist only once the broker has found its cluster. Until then their methods fail with
 * BROKER_NOT_AVAILABLE, which clients retry on another broker.
 *
 * <p>Threading: every method may be called by any thread.
 */
final class DeferredServiceRegistry extends HandlerRegistry {
    private static final String CLIENT_METHODS = "flotilla.v1.";

    private final MutableHandlerRegistry open = new MutableHandlerRegistry();
    private final ErrorResponses errors;
    private volatile boolean complete;

    DeferredServiceRegistry(ErrorResponses errors) {
        this.errors = errors;
    }

    void add(ServerServiceDefinition service) {
        open.addService(service);
    }

    /** Marks all services as added. An unknown method now belongs to a newer release, and gets UNIMPLEMENTED. */
    void complete() {
        complete = true;
    }

    @Override
    public List<ServerServiceDefinition> getServices() {
        return open.getServices();
    }

    @Override
    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(String methodName, @Nullable String authority) {
        boolean wasComplete = complete; // read first: a service may be added after the lookup
        ServerMethodDefinition<?, ?> method = open.lookupMethod(methodName, authority);
        return method != null || wasComplete || !methodName.startsWith(CLIENT_METHODS) ? method : notYet(methodName);
    }

    private ServerMethodDefinition<byte[], byte[]> notYet(String methodName) {
        MethodDescriptor<byte[], byte[]> descriptor = MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(MethodDescriptor.MethodType.UNKNOWN)
                .setFullMethodName(methodName)
                .setRequestMarshaller(Bytes.INSTANCE)
                .setResponseMarshaller(Bytes.INSTANCE)
                .build();
        return ServerMethodDefinition.create(descriptor, (call, headers) -> {
            errors.close(
                    call,
                    new Refused(
                            ErrorCode.BROKER_NOT_AVAILABLE,
                            "the broker is starting and has not found its cluster yet; retry, or ask another broker"));
            return new ServerCall.Listener<>() {};
        });
    }

    /** A marshaller for messages that are never inspected. */
    private enum Bytes implements MethodDescriptor.Marshaller<byte[]> {
        INSTANCE;

        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException unreadable) {
                throw Status.INTERNAL
                        .withCause(new UncheckedIOException(unreadable))
                        .asRuntimeException();
            }
        }
    }
}
