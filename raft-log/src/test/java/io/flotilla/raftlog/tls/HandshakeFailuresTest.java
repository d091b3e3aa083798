package io.flotilla.raftlog.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class HandshakeFailuresTest {
    @Test
    void shouldPreferTheReasonForWhichACertificateWasRejected() {
        CertificateException expired = new CertificateException("renew it", new CertificateException("expired"));

        assertThat(HandshakeFailures.reasonOf(new SSLException("general problem", expired)))
                .isEqualTo("renew it");
        assertThat(HandshakeFailures.reasonOf(new SSLException("no common cipher")))
                .isEqualTo("no common cipher");
    }
}
