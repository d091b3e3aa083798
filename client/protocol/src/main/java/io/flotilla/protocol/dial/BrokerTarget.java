package io.flotilla.protocol.dial;

import io.flotilla.protocol.address.HostPort;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Builds a gRPC target that reaches a broker directly, at any of its addresses. gRPC's own {@code dns} scheme does not:
 * it rejects names with an underscore, which Docker gives to containers, and it sends calls through the JVM's web
 * proxy.
 */
public final class BrokerTarget {
    private static final String SCHEME = "flotilla";

    static {
        NameResolverRegistry.getDefaultRegistry().register(new Provider());
    }

    private BrokerTarget() {}

    /** Returns the argument for {@code ManagedChannelBuilder.forTarget}. */
    public static String of(HostPort broker) {
        try {
            return new URI(SCHEME, "", "/" + broker, null).toString();
        } catch (URISyntaxException impossible) {
            throw new IllegalArgumentException("'" + broker + "' is not a valid gRPC target", impossible);
        }
    }

    private static final class Provider extends NameResolverProvider {
        @Override
        protected boolean isAvailable() {
            return true;
        }

        @Override
        protected int priority() {
            return 0; // lower than that of dns, which stays the default scheme
        }

        @Override
        public String getDefaultScheme() {
            return SCHEME;
        }

        @Override
        public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args around) {
            return SCHEME.equals(target.getScheme())
                    ? new BrokerResolver(HostPort.parse(target.getPath().substring(1)), HostLookup.SYSTEM, around)
                    : null;
        }
    }
}
