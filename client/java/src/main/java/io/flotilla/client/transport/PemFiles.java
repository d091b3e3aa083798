package io.flotilla.client.transport;

import io.flotilla.client.profile.TextFile;
import io.flotilla.protocol.tls.PemBlock;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Loads a client's PEM files. A failure is an {@link IllegalArgumentException} that names the file and the remedy. */
public final class PemFiles {
    private PemFiles() {}

    /** Returns the certificates in file order; at least one. */
    public static List<X509Certificate> certificates(Path file) {
        List<X509Certificate> certificates = new ArrayList<>();
        String text = TextFile.read("certificate file", file);
        try {
            for (PemBlock block : PemBlock.find(text, PemBlock.CERTIFICATE)) {
                certificates.add(block.certificate());
            }
        } catch (CertificateException | IllegalArgumentException damaged) {
            throw new IllegalArgumentException(
                    "certificate " + (certificates.size() + 1) + " in " + file + " is damaged; copy the file again",
                    damaged);
        }
        if (certificates.isEmpty()) {
            throw new IllegalArgumentException(
                    file + " has no certificate; name a file in PEM, from BEGIN CERTIFICATE to END CERTIFICATE");
        }
        return certificates;
    }

    /** Reads a certificate's private key, in PKCS #8 or in OpenSSL's traditional format. */
    public static PrivateKey key(Path file, X509Certificate certificate) {
        List<PemBlock> keys = PemBlock.find(
                TextFile.read("key file", file),
                PemBlock.PRIVATE_KEY,
                PemBlock.RSA_PRIVATE_KEY,
                PemBlock.EC_PRIVATE_KEY);
        if (keys.isEmpty()) {
            throw new IllegalArgumentException(file + " has no private key without a passphrase; name a file in PEM"
                    + " with BEGIN PRIVATE KEY, as 'openssl pkcs8 -topk8 -nocrypt' writes it");
        }
        String misfit = file + " is not the key of the certificate for " + certificate.getSubjectX500Principal()
                + "; name the key that was made with it";
        try {
            Optional<PrivateKey> key = keys.get(0).privateKeyOf(certificate.getPublicKey());
            if (key.isPresent()) {
                return key.get();
            }
        } catch (GeneralSecurityException | IllegalArgumentException otherKind) {
            throw new IllegalArgumentException(misfit, otherKind);
        }
        throw new IllegalArgumentException(misfit);
    }
}
