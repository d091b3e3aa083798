package io.flotilla.broker.access;

import io.flotilla.raftlog.tls.PeerCertificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.X509TrustManager;

/** A trust manager that accepts only certificates that name a broker, because the same CA may also sign for users. */
final class BrokerTrustManager implements X509TrustManager {
    private final X509TrustManager signed;

    BrokerTrustManager(X509TrustManager signed) {
        this.signed = signed;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        requireBroker(chain[0]);
        signed.checkClientTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        requireBroker(chain[0]);
        signed.checkServerTrusted(chain, authType);
    }

    private static void requireBroker(X509Certificate shown) throws CertificateException {
        if (PeerCertificate.nodesIn(shown).isEmpty()) {
            throw new CertificateException("the certificate of " + shown.getSubjectX500Principal()
                    + " names no broker; have one signed with subjectAltName=URI:"
                    + PeerCertificate.nameOfNode("<node id>"));
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return signed.getAcceptedIssuers();
    }
}
