package io.flotilla.broker.access;

import io.flotilla.raftlog.tls.TlsFiles;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Callable;

/** A CA that signs certificates for brokers and users, and writes their files. */
public final class TestCa {
    private static final Duration DAYS = Duration.ofDays(2);

    private final X509Bundle root;

    public TestCa(String name) {
        this.root = made(() -> of(name).setIsCertificateAuthority(true).buildSelfSigned());
    }

    /** Begins a certificate that is valid now. */
    public static CertificateBuilder of(String name) {
        return new CertificateBuilder()
                .ecp256()
                .subject("CN=" + name)
                .notBefore(Instant.now().minus(DAYS))
                .notAfter(Instant.now().plus(DAYS));
    }

    /** Begins that of a broker on the loopback address. */
    public static CertificateBuilder ofBroker(int nodeId) {
        return of("broker " + nodeId)
                .addSanUriName(URI.create("flotilla:broker/" + nodeId))
                .addSanIpAddress("127.0.0.1");
    }

    private static X509Bundle made(Callable<X509Bundle> making) {
        try {
            return making.call();
        } catch (Exception failure) { // as the builder declares
            throw new IllegalStateException(failure);
        }
    }

    public X509Bundle root() {
        return root;
    }

    public X509Bundle sign(CertificateBuilder wanted) {
        return made(() -> wanted.buildIssuedBy(root));
    }

    /** Signs a certificate and writes it, its key and the authority's certificate into a directory, over what is there. */
    public TlsFiles write(Path directory, CertificateBuilder wanted) throws IOException {
        X509Bundle own = sign(wanted);
        Files.createDirectories(directory);
        return new TlsFiles(
                Files.writeString(directory.resolve("own.pem"), own.getCertificatePEM()),
                Files.writeString(directory.resolve("own.key"), own.getPrivateKeyPEM()),
                Files.writeString(directory.resolve("ca.pem"), root.getCertificatePEM()));
    }

    /** The settings of a broker with these files, whose authority signs for users too. */
    public static Map<String, String> settings(String security, TlsFiles files) {
        return Map.of(
                "security", security,
                "tls.certificate.file", files.certificate().toString(),
                "tls.key.file", files.key().toString(),
                "tls.ca.file", files.caCertificates().toString(),
                "tls.clients.ca.file", files.caCertificates().toString());
    }
}
