package io.flotilla.broker.kafka.net;

import java.util.Optional;

/** Recognizes clients of other protocols by their first four bytes, to log a helpful message. */
final class OtherProtocols {
    private static final int TLS_HANDSHAKE = 0x16;
    private static final int HTTP_2 = 0x50524920; // "PRI "
    private static final int HTTP_GET = 0x47455420; // "GET "
    private static final int HTTP_POST = 0x504F5354; // "POST"
    private static final int HTTP_HEAD = 0x48454144; // "HEAD"

    private OtherProtocols() {}

    /** Names the protocol that starts with these four bytes. */
    static Optional<String> nameOf(int firstBytes) {
        if (firstBytes >>> 24 == TLS_HANDSHAKE) {
            return Optional.of("TLS, and this port does not (security.protocol=PLAINTEXT or SASL_PLAINTEXT)");
        }
        return switch (firstBytes) {
            case HTTP_2 -> Optional.of("gRPC, which has a port of its own (setting listeners, GRPC)");
            case HTTP_GET, HTTP_POST, HTTP_HEAD ->
                Optional.of("HTTP, which has a port of its own (setting listeners, HTTP)");
            default -> Optional.empty();
        };
    }
}
