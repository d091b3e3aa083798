package io.flotilla.raftlog.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Trusts the certificates that the given CAs have signed, using the platform's trust manager. Its exceptions tell an
 * operator whose certificate was rejected, why, and how to fix it.
 */
public final class CaTrustManager implements X509TrustManager {
    private final List<X509Certificate> caCertificates;
    private final X509TrustManager platform;

    /** @param caCertificates at least one */
    public CaTrustManager(List<X509Certificate> caCertificates) {
        this.caCertificates = List.copyOf(caCertificates);
        this.platform = ofPlatform(caCertificates);
    }

    static X509TrustManager ofPlatform(List<X509Certificate> caCertificates) {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < caCertificates.size(); i++) {
                store.setCertificateEntry(Integer.toString(i), caCertificates.get(i));
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            for (TrustManager manager : factory.getTrustManagers()) {
                if (manager instanceof X509TrustManager found) {
                    return found;
                }
            }
        } catch (GeneralSecurityException | IOException failure) {
            throw new IllegalStateException("every Java platform checks certificates", failure);
        }
        throw new IllegalStateException("every Java platform checks certificates");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        try {
            platform.checkClientTrusted(chain, authType);
        } catch (CertificateException refused) {
            throw explained(chain, refused);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        try {
            platform.checkServerTrusted(chain, authType);
        } catch (CertificateException refused) {
            throw explained(chain, refused);
        }
    }

    private CertificateException explained(X509Certificate[] chain, CertificateException refused) {
        Instant now = Instant.now();
        for (X509Certificate each : chain) {
            Instant from = each.getNotBefore().toInstant();
            Instant to = each.getNotAfter().toInstant();
            if (now.isBefore(from) || now.isAfter(to)) {
                return new CertificateException(
                        "the certificate of " + each.getSubjectX500Principal() + " is valid from " + from + " to " + to
                                + ", which does not include the current time; renew it, or correct the clocks",
                        refused);
            }
        }
        return new CertificateException(
                "the certificate of " + chain[0].getSubjectX500Principal() + ", signed by "
                        + chain[chain.length - 1].getIssuerX500Principal() + ", is not trusted here ("
                        + refused.getMessage() + "); have it signed by one of "
                        + caCertificates.stream()
                                .map(X509Certificate::getSubjectX500Principal)
                                .toList(),
                refused);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return platform.getAcceptedIssuers();
    }
}
