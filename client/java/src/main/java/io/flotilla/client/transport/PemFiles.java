package io.flotilla.client.transport;

import io.flotilla.client.profile.TextFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** This class reads certificates and keys in PEM (RFC 7468). It throws IllegalArgumentException with file and remedy. */
public final class PemFiles {
    private static final Pattern CERTIFICATE = Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)-----END");
    private static final Pattern KEY = Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([^-]*)-----END");

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final int LONG_LENGTH = 0x80;

    private PemFiles() {}

    /** Returns at least one, in the order of the file. */
    public static List<X509Certificate> certificates(Path file) {
        List<X509Certificate> certificates = new ArrayList<>();
        Matcher block = CERTIFICATE.matcher(TextFile.read("certificate file", file));
        try {
            while (block.find()) {
                byte[] encoded = Base64.getMimeDecoder().decode(block.group(1));
                certificates.add((X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded)));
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

    /** Reads the key that belongs to a certificate: in PKCS #8, or in one of OpenSSL's older forms. */
    public static PrivateKey key(Path file, X509Certificate certificate) {
        Matcher block = KEY.matcher(TextFile.read("key file", file));
        if (!block.find()) {
            throw new IllegalArgumentException(file + " has no private key without a passphrase; name a file in PEM"
                    + " with BEGIN PRIVATE KEY, as 'openssl pkcs8 -topk8 -nocrypt' writes it");
        }
        PublicKey half = certificate.getPublicKey();
        String misfit = file + " is not the key of the certificate for " + certificate.getSubjectX500Principal()
                + "; name the key that was made with it";
        try {
            byte[] encoded = Base64.getMimeDecoder().decode(block.group(2));
            PrivateKey key = KeyFactory.getInstance(half.getAlgorithm())
                    .generatePrivate(
                            new PKCS8EncodedKeySpec(block.group(1).isEmpty() ? encoded : pkcs8(encoded, half)));
            if (arePair(key, half)) {
                return key;
            }
        } catch (GeneralSecurityException | IllegalArgumentException otherKind) {
            throw new IllegalArgumentException(misfit, otherKind);
        }
        throw new IllegalArgumentException(misfit);
    }

    private static boolean arePair(PrivateKey key, PublicKey half) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (half.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA" -> "SHA256withRSA";
                    default -> half.getAlgorithm();
                });
        signature.initSign(key);
        byte[] signed = signature.sign();
        signature.initVerify(half);
        return signature.verify(signed);
    }

    /** PKCS #8 is a version, the algorithm, and the older form (RFC 5208, 5); a public key begins with the same algorithm. */
    private static byte[] pkcs8(byte[] older, PublicKey half) {
        byte[] info = half.getEncoded();
        int start = (info[1] & LONG_LENGTH) == 0 ? 2 : 2 + (info[1] & ~LONG_LENGTH & 0xFF);
        ByteArrayOutputStream fields = new ByteArrayOutputStream();
        fields.writeBytes(new byte[] {2, 1, 0});
        fields.writeBytes(Arrays.copyOfRange(info, start, start + 2 + info[start + 1]));
        fields.writeBytes(der(OCTET_STRING, older));
        return der(SEQUENCE, fields.toByteArray());
    }

    private static byte[] der(int tag, byte[] content) {
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (content.length > 0xFF) {
            value.write(LONG_LENGTH + 2);
            value.write(content.length >> Byte.SIZE);
        } else if (content.length >= LONG_LENGTH) {
            value.write(LONG_LENGTH + 1);
        }
        value.write(content.length);
        value.writeBytes(content);
        return value.toByteArray();
    }
}
