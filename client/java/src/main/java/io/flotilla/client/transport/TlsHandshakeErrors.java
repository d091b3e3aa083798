package io.flotilla.client.transport;

import io.flotilla.client.BrokerAddress;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.netty.handler.ssl.NotSslRecordException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Explains calls that failed in the TLS handshake. */
final class TlsHandshakeErrors {
    /** The detail that marks a certificate that one side has rejected; another broker may work. */
    static final String CERTIFICATE_DETAIL = "certificate";

    /** The JDK's message for a certificate alert (RFC 8446, 6.2). */
    private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w*certificate\\w*|unknown_ca)");

    private static final int CAUSES_MAX = 16;

    private TlsHandshakeErrors() {}

    /** Returns empty for other kinds of failure. */
    static Optional<LogException> explain(Throwable thrown, BrokerAddress broker) {
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++, cause = cause.getCause()) {
            if (cause instanceof BrokerTrustManager.Untrusted) {
                return certificateError(
                        "the certificate of broker " + broker + " " + cause.getMessage(), broker, thrown);
            }
            if (cause instanceof NotSslRecordException) {
                // It stays retriable, because brokers switch to TLS one at a time.
                return Optional.of(new Refused(
                        ErrorCode.BROKER_NOT_AVAILABLE,
                        "broker " + broker + " speaks plain text, and this client TLS; name the GRPC port of a broker"
                                + " with security=required or optional, or connect without TLS",
                        Map.of("broker", broker.toString(), "plaintext", "true"),
                        thrown));
            }
            Matcher alert = ALERT.matcher(String.valueOf(cause.getMessage()));
            if (cause instanceof SSLException && alert.find()) {
                return certificateError(
                        "broker " + broker + " refuses this client's certificate (" + alert.group(1)
                                + "); use one that has not expired, from a CA in its tls.clients.ca.file",
                        broker,
                        thrown);
            }
        }
        return Optional.empty();
    }

    private static Optional<LogException> certificateError(String message, BrokerAddress broker, Throwable thrown) {
        return Optional.of(new Refused(
                ErrorCode.NOT_AUTHENTICATED,
                message,
                Map.of("broker", broker.toString(), CERTIFICATE_DETAIL, "refused"),
                thrown));
    }
}
