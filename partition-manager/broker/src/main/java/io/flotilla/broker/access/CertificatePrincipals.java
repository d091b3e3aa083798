package io.flotilla.broker.access;

import io.flotilla.metadata.access.Principal;
import io.flotilla.raftlog.tls.CaTrustManager;
import io.flotilla.raftlog.tls.PeerCertificate;
import io.flotilla.thirdparty.kafka.common.security.ssl.SslPrincipalMapper;
import java.io.IOException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maps a client certificate to a principal. It verifies the chain again after the handshake, because the handshake accepts the
 * CAs of brokers and of users alike, and a resumed session verifies nothing.
 */
public final class CertificatePrincipals {
    private static final Logger LOG = LoggerFactory.getLogger(CertificatePrincipals.class);

    /** The authentication type that the TLS 1.3 provider uses for "any kind of key". */
    private static final String ANY_KEY = "UNKNOWN";

    private final X509TrustManager brokers;
    private final Optional<X509TrustManager> users;
    private final SslPrincipalMapper mapper;

    /** @param ofUsers empty if no user logs in by certificate */
    CertificatePrincipals(List<X509Certificate> ofBrokers, List<X509Certificate> ofUsers, String mappingRules) {
        this.brokers = new BrokerTrustManager(new CaTrustManager(ofBrokers));
        this.users = ofUsers.isEmpty() ? Optional.empty() : Optional.of(new CaTrustManager(ofUsers));
        this.mapper = SslPrincipalMapper.fromRules(mappingRules);
    }

    Principal principalOf(SSLSession session) {
        Certificate[] shown;
        try {
            shown = session.getPeerCertificates();
        } catch (SSLPeerUnverifiedException none) {
            return Principal.ANONYMOUS;
        }
        return principalOf(Arrays.copyOf(shown, shown.length, X509Certificate[].class));
    }

    Principal principalOf(X509Certificate... chain) {
        if (trusts(brokers, chain)) {
            return Principal.broker(PeerCertificate.nodesIn(chain[0]).get(0));
        }
        if (users.isEmpty() || !trusts(users.get(), chain)) {
            return Principal.ANONYMOUS;
        }
        String subject = chain[0].getSubjectX500Principal().getName();
        try {
            String name = mapper.getName(subject);
            return name.isEmpty() ? Principal.ANONYMOUS : Principal.user(name);
        } catch (IOException unmapped) { // the refusal that follows is audited
            LOG.debug("ssl.principal.mapping.rules yields no user name for {}", AuditLog.sanitize(subject), unmapped);
            return Principal.ANONYMOUS;
        }
    }

    private static boolean trusts(X509TrustManager trust, X509Certificate[] chain) {
        try {
            trust.checkClientTrusted(chain, ANY_KEY);
            return true;
        } catch (CertificateException ofAnother) {
            return false;
        }
    }
}
