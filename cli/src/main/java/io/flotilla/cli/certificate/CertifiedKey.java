package io.flotilla.cli.certificate;

import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;

/** A certificate and its private key. {@code toString} omits the key. */
record CertifiedKey(X509Certificate certificate, PrivateKey key) {
    private static final int PEM_COLUMNS = 64;

    Instant notAfter() {
        return certificate.getNotAfter().toInstant();
    }

    String certificatePem() {
        try {
            return pem("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException impossible) {
            throw new IllegalStateException("cannot encode a certificate that was already parsed", impossible);
        }
    }

    /** Returns the key in PKCS #8 format, without a passphrase. */
    String keyPem() {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    private static String pem(String label, byte[] bytes) {
        String lines = Base64.getMimeEncoder(PEM_COLUMNS, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().toString();
    }
}
