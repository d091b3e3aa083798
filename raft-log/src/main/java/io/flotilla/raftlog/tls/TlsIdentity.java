package io.flotilla.raftlog.tls;

import io.flotilla.protocol.tls.PemBlock;
import io.flotilla.raftlog.tls.TlsFiles.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A host's private key and certificate chain, and the CAs that it trusts.
 *
 * @param chain the host's own certificate first
 * @param caCertificates at least one
 */
public record TlsIdentity(PrivateKey key, List<X509Certificate> chain, List<X509Certificate> caCertificates) {
    private static final Set<String> KEY_ALGORITHMS = Set.of("RSA", "EC", "EdDSA");

    public TlsIdentity {
        chain = List.copyOf(chain);
        caCertificates = List.copyOf(caCertificates);
    }

    /** The key must not reach a log. */
    @Override
    public String toString() {
        return "identity of " + chain.get(0).getSubjectX500Principal();
    }

    /**
     * Loads the files and verifies that peers with the same CAs would accept them now.
     *
     * @throws UnusableTlsFile if a file is missing, is not in the format that {@link TlsFiles} specifies, has a
     *     certificate outside its validity period, or does not match the others
     */
    public static TlsIdentity load(TlsFiles files) throws UnusableTlsFile {
        List<X509Certificate> caCertificates = loadCaCertificates(files.caCertificates());
        List<X509Certificate> chain = certificates(Part.CERTIFICATE, files.certificate());
        PrivateKey key = key(files, chain.get(0).getPublicKey());
        files.provider().requireSupported(chain.get(0).getPublicKey());
        TlsIdentity identity = new TlsIdentity(key, chain, caCertificates);
        identity.requireTrusted();
        return identity;
    }

    /**
     * Loads a file with one or more CA certificates.
     *
     * @throws UnusableTlsFile if it is missing, has no certificate, or has one outside its validity period
     */
    public static List<X509Certificate> loadCaCertificates(Path file) throws UnusableTlsFile {
        return certificates(Part.AUTHORITIES, file);
    }

    private static List<X509Certificate> certificates(Part part, Path file) throws UnusableTlsFile {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            for (PemBlock block : PemBlock.find(read(part, file), PemBlock.CERTIFICATE)) {
                certificates.add(block.certificate());
            }
        } catch (CertificateException | IllegalArgumentException damaged) {
            throw new UnusableTlsFile(
                    part, "a certificate in it is damaged (" + damaged.getMessage() + "); copy it again", damaged);
        }
        if (certificates.isEmpty()) {
            throw new UnusableTlsFile(
                    part,
                    "it holds no certificate in PEM form, '-----BEGIN CERTIFICATE-----'; convert it with"
                            + " openssl x509 -inform DER",
                    null);
        }
        for (X509Certificate certificate : certificates) {
            requireValidNow(part, certificate);
        }
        return certificates;
    }

    private static String read(Part part, Path file) throws UnusableTlsFile {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1); // decodes any byte
        } catch (NoSuchFileException missing) {
            throw new UnusableTlsFile(part, "there is no such file; correct the path", missing);
        } catch (IOException unreadable) {
            throw new UnusableTlsFile(
                    part, "it cannot be read (" + unreadable + "); check the path and its permissions", unreadable);
        }
    }

    private static void requireValidNow(Part part, X509Certificate certificate) throws UnusableTlsFile {
        try {
            certificate.checkValidity();
        } catch (CertificateExpiredException | CertificateNotYetValidException outOfTime) {
            throw new UnusableTlsFile(
                    part,
                    "the certificate of " + certificate.getSubjectX500Principal() + " is valid from "
                            + certificate.getNotBefore().toInstant() + " to "
                            + certificate.getNotAfter().toInstant() + ", now it is " + Instant.now()
                            + "; renew it, or correct this machine's clock",
                    outOfTime);
        }
    }

    private static PrivateKey key(TlsFiles files, PublicKey of) throws UnusableTlsFile {
        List<PemBlock> found = PemBlock.find(read(Part.KEY, files.key()), PemBlock.PRIVATE_KEY);
        if (found.size() != 1) {
            throw new UnusableTlsFile(
                    Part.KEY,
                    "it holds " + found.size() + " keys in PEM form, '-----BEGIN PRIVATE KEY-----', instead of 1;"
                            + " convert a key of another form with openssl pkcs8 -topk8 -nocrypt",
                    null);
        }
        if (!KEY_ALGORITHMS.contains(of.getAlgorithm())) {
            throw new UnusableTlsFile(
                    Part.CERTIFICATE, "its key is of kind " + of.getAlgorithm() + "; use RSA, EC or Ed25519", null);
        }
        try {
            return found.get(0).privateKeyOf(of).orElseThrow(() -> notTheKey(files, null));
        } catch (GeneralSecurityException | IllegalArgumentException damaged) {
            throw notTheKey(files, damaged);
        }
    }

    private static UnusableTlsFile notTheKey(TlsFiles files, @Nullable Throwable cause) {
        return new UnusableTlsFile(
                Part.KEY,
                "it is damaged or not the key of the certificate in " + files.certificate()
                        + "; give the key with which that one was requested",
                cause);
    }

    /** Runs a peer's trust check at startup, when an operator is likely to see the error. */
    private void requireTrusted() throws UnusableTlsFile {
        X509Certificate[] shown = chain.toArray(X509Certificate[]::new);
        try {
            X509TrustManager trust = CaTrustManager.ofPlatform(caCertificates);
            // The authentication type that the TLS 1.3 provider uses for any key.
            trust.checkServerTrusted(shown, "UNKNOWN");
            trust.checkClientTrusted(shown, "UNKNOWN");
        } catch (CertificateException untrusted) {
            throw new UnusableTlsFile(
                    Part.CERTIFICATE,
                    "peers would not trust it (" + untrusted.getMessage() + "); have it signed by "
                            + caCertificates.get(0).getSubjectX500Principal()
                            + ", the configured CA, for TLS servers and TLS clients",
                    untrusted);
        }
    }

    /**
     * Verifies that the certificate identifies this host by either of its names.
     *
     * @throws UnusableTlsFile if it does not
     */
    public void requirePeer(String realm, String peerId) throws UnusableTlsFile {
        if (!PeerCertificate.identifies(chain.get(0), realm, peerId)) {
            requireName(PeerCertificate.nameOf(realm, peerId));
        }
    }

    /**
     * Verifies that the certificate has the given name.
     *
     * @param name a result of {@link PeerCertificate#nameOf}
     * @throws UnusableTlsFile if it does not
     */
    public void requireName(String name) throws UnusableTlsFile {
        List<String> names = PeerCertificate.namesIn(chain.get(0));
        if (!names.contains(name)) {
            throw new UnusableTlsFile(
                    Part.CERTIFICATE,
                    "it names " + names + ", this broker is " + name + "; have one signed with subjectAltName=URI:"
                            + name,
                    null);
        }
    }
}
