package io.flotilla.protocol.dial;

import io.flotilla.protocol.address.HostPort;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a call that failed because it connected to something other than a gRPC server, such as another port of a
 * broker or another program. A broker's other ports respond in HTTP/1.1, which gRPC's transport rejects as a first
 * frame.
 */
public final class OtherServer {
    /** The beginning of the error message of Netty's HTTP/2 decoder; the tests verify it. */
    private static final String NO_HTTP2 = "First received frame was not SETTINGS";

    /** gRPC's message for a TLS server that does not speak HTTP/2. */
    private static final String NO_HTTP2_IN_TLS = "UNAVAILABLE: Failed ALPN negotiation";

    /** gRPC's message for a connection that closed before any data arrived, as on a Kafka port. */
    private static final String ENDED_AT_ONCE = "Network closed for unknown reason";

    private static final String REMEDY =
            "; clients and seeds name the GRPC port of a broker's 'listeners', usually 9094";

    private OtherServer() {}

    /** Returns whether a call failed because the server does not speak gRPC. */
    public static boolean isBehind(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = cause.getMessage();
            if (message != null && (message.startsWith(NO_HTTP2) || message.startsWith(NO_HTTP2_IN_TLS))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the error message for the address of such a server. */
    public static String remedyFor(HostPort address) {
        return "port " + address.port() + " of " + address.host() + " does not speak gRPC" + REMEDY;
    }

    /** Returns a status's description, with an explanation if gRPC's own is unhelpful. */
    public static @Nullable String explained(Status status) {
        String description = status.getDescription();
        return ENDED_AT_ONCE.equals(description)
                ? "the connection was closed without a response: the broker is stopping,"
                        + " or its port does not speak gRPC" + REMEDY
                : description;
    }
}
