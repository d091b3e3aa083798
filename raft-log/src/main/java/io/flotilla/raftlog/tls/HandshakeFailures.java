package io.flotilla.raftlog.tls;

import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.stream.Stream;

/** Explains failed TLS handshakes in the same words for every {@link TlsProvider}. */
public final class HandshakeFailures {
    private static final int CAUSES_MAX = 8;

    private HandshakeFailures() {}

    /** Returns why a certificate was rejected, which BoringSSL reports only as a cause, or else the failure's message. */
    public static String reasonOf(Throwable failure) {
        Throwable reason = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .filter(CertificateException.class::isInstance)
                .findFirst()
                .orElse(failure);
        return String.valueOf(reason.getMessage());
    }
}
