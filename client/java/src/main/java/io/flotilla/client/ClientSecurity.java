package io.flotilla.client;

import java.nio.file.Path;
import java.util.Optional;

/**
 * These settings say whether a client speaks TLS, whom it trusts, and how it logs in. Files are in PEM. They are read when the
 * client is made, and again for a new connection if they have changed.
 *
 * @param encrypted   whether connections are TLS; nothing else may be set without it
 * @param authorities certificates of those who sign for brokers; empty for the system's
 * @param login       sent with every call; it wins over a user's certificate
 * @param certificate shown to brokers
 */
public record ClientSecurity(
        boolean encrypted, Optional<Path> authorities, Optional<Login> login, Optional<CertificateFiles> certificate) {
    /** Plain text, and nobody logs in. */
    public static final ClientSecurity NONE =
            new ClientSecurity(false, Optional.empty(), Optional.empty(), Optional.empty());

    /** A user and a password, which {@code toString} leaves out. */
    public record Login(String user, String password) {
        public Login {
            // The name is not repeated: with a colon it is probably user:password.
            if (user.isEmpty() || user.indexOf(':') >= 0) {
                throw new IllegalArgumentException(
                        "a user's name is empty or has a colon; give the name alone, and the password apart");
            }
            if (password.isEmpty()) {
                throw new IllegalArgumentException(
                        "the password is empty; give the one that 'flotilla user create' has printed");
            }
        }

        @Override
        public String toString() {
            return "Login[user=" + user + "]";
        }
    }

    /**
     * @param certificate the client's own, followed by those that lead to its authority
     * @param key         its private key, without a passphrase
     */
    public record CertificateFiles(Path certificate, Path key) {}

    public ClientSecurity {
        if (!encrypted && (authorities.isPresent() || login.isPresent() || certificate.isPresent())) {
            throw new IllegalArgumentException("passwords and certificates need TLS; begin with ClientSecurity.tls()");
        }
    }

    /** Speaks TLS with brokers whose authority the JVM trusts. */
    public static ClientSecurity tls() {
        return new ClientSecurity(true, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Speaks TLS with brokers that an authority of this file has signed for, and with no others. */
    public static ClientSecurity tls(Path authorities) {
        return new ClientSecurity(true, Optional.of(authorities), Optional.empty(), Optional.empty());
    }

    /** @throws IllegalArgumentException without TLS, or if one of the two is empty */
    public ClientSecurity withPassword(String user, String password) {
        return new ClientSecurity(encrypted, authorities, Optional.of(new Login(user, password)), certificate);
    }

    /** @throws IllegalArgumentException without TLS */
    public ClientSecurity withCertificate(Path certificate, Path key) {
        return new ClientSecurity(encrypted, authorities, login, Optional.of(new CertificateFiles(certificate, key)));
    }
}
