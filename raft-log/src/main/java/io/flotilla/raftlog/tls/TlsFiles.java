package io.flotilla.raftlog.tls;

import java.nio.file.Path;

/**
 * The paths of a host's PEM files, and the implementation that uses them.
 *
 * @param certificate the host's certificate, followed by any intermediate certificates
 * @param key its private key, in unencrypted PKCS #8
 * @param caCertificates the certificates of the trusted CAs, one of which has signed the host's
 */
public record TlsFiles(Path certificate, Path key, Path caCertificates, TlsProvider provider) {
    public TlsFiles(Path certificate, Path key, Path caCertificates) {
        this(certificate, key, caCertificates, TlsProvider.JDK);
    }

    /** One of the files. */
    public enum Part {
        CERTIFICATE,
        KEY,
        AUTHORITIES
    }

    public Path of(Part part) {
        return switch (part) {
            case CERTIFICATE -> certificate;
            case KEY -> key;
            case AUTHORITIES -> caCertificates;
        };
    }
}
