package io.flotilla.broker.config.listener;

import java.util.Locale;

/**
 * What a Kafka listener requires of its clients. A protocol only adds to what the broker's security mode requires, except that
 * {@link #SASL_PLAINTEXT} does without TLS. None lets an anonymous client into a broker with {@code security=required}.
 */
public enum ListenerProtocol {
    /**
     * The security mode decides, and the first bytes tell TLS from plain text. Kafka's PLAINTEXT means this too, so that a
     * listener from an old configuration does not stay open when the cluster is secured.
     */
    DETECTED,
    SSL,
    SASL_PLAINTEXT,
    SASL_SSL;

    /** @throws IllegalArgumentException if Kafka has no security protocol of this name */
    public static ListenerProtocol named(String name) {
        return switch (name.toUpperCase(Locale.ROOT)) {
            case "PLAINTEXT" -> DETECTED;
            case "SSL" -> SSL;
            case "SASL_PLAINTEXT" -> SASL_PLAINTEXT;
            case "SASL_SSL" -> SASL_SSL;
            default ->
                throw new IllegalArgumentException(
                        "'" + name + "' is not a security protocol; write PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL in"
                                + " listener.security.protocol.map");
        };
    }

    public boolean requiresTls() {
        return this == SSL || this == SASL_SSL;
    }

    public boolean requiresSasl() {
        return this == SASL_PLAINTEXT || this == SASL_SSL;
    }

    /** Returns whether a client may start SASL on a connection with or without TLS. */
    public boolean acceptsSasl(boolean encrypted) {
        return this == SASL_PLAINTEXT || (encrypted && this != SSL);
    }
}
