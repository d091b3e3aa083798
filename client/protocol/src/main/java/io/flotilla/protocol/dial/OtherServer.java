package io.flotilla.protocol.dial;

import io.flotilla.protocol.address.HostPort;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Tells the failure of a call whose connection led to something else than a gRPC server: another port of a broker, or
 * another program. Each port of a broker but that of gRPC answers in HTTP/1.1, which gRPC's transport does not take for a
 * first frame.
 */
public final class OtherServer {
    /** How Netty's HTTP/2 decoder begins its complaint; the tests have it say so. */
    private static final String NO_HTTP2 = "First received frame was not SETTINGS";

    /** gRPC says so of a server that speaks TLS, and another protocol than HTTP/2 inside it. */
    private static final String NO_HTTP2_IN_TLS = "UNAVAILABLE: Failed ALPN negotiation";

    /** What gRPC says of a connection that ended before anything came, as those to a port of Kafka do. */
    private static final String ENDED_AT_ONCE = "Network closed for unknown reason";

    private static final String REMEDY =
            "; clients and seeds name the GRPC port of a broker's 'listeners', usually 9094";

    private OtherServer() {}

    /** Whether a call failed because the server that it met does not speak gRPC. */
    public static boolean isBehind(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = cause.getMessage();
            if (message != null && (message.startsWith(NO_HTTP2) || message.startsWith(NO_HTTP2_IN_TLS))) {
                return true;
            }
        }
        return false;
    }

    /** What to tell whoever gave the address of such a server. */
    public static String remedyFor(HostPort address) {
        return "port " + address.port() + " of " + address.host() + " does not speak gRPC" + REMEDY;
    }

    /** Explains a status in which gRPC itself does not say much. */
    public static @Nullable String explained(Status status) {
        String description = status.getDescription();
        return ENDED_AT_ONCE.equals(description)
                ? "the connection was closed without an answer: the broker is stopping, or its port does not speak gRPC"
                        + REMEDY
                : description;
    }
}
