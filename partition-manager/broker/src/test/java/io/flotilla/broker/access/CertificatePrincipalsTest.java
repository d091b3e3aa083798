package io.flotilla.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.access.Principal;
import io.netty.pkitesting.CertificateBuilder;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificatePrincipalsTest {
    private static final TestCa BROKERS = new TestCa("brokers");
    private static final TestCa USERS = new TestCa("users");

    private static Principal nameOf(TestCa signer, CertificateBuilder certificate, String rules) {
        return new CertificatePrincipals(
                        List.of(BROKERS.root().getCertificate()),
                        List.of(USERS.root().getCertificate()),
                        rules)
                .principalOf(signer.sign(certificate).getCertificate());
    }

    @Test
    void shouldMakeABrokerOnlyOfWhatTheBrokersAuthorityHasSignedAsOne() {
        assertThat(nameOf(BROKERS, TestCa.ofBroker(3), "DEFAULT")).isEqualTo(Principal.broker("3"));
        assertThat(nameOf(BROKERS, TestCa.of("old").addSanUriName(URI.create("flotilla://c/broker/3-ab")), "DEFAULT"))
                .isEqualTo(Principal.broker("3"));
        assertThat(nameOf(USERS, TestCa.ofBroker(3), "DEFAULT")).isEqualTo(Principal.user("CN=broker 3"));
        assertThat(nameOf(BROKERS, TestCa.of("ann"), "DEFAULT")).isEqualTo(Principal.ANONYMOUS);
    }

    @Test
    void shouldTakeNoCertificateThatHasEnded() {
        assertThat(nameOf(BROKERS, TestCa.ofBroker(3).notAfter(Instant.now().minusSeconds(60)), "DEFAULT"))
                .isEqualTo(Principal.ANONYMOUS);
    }

    @Test
    void shouldNameUsersByKafkasRules() {
        assertThat(nameOf(USERS, TestCa.of("Ann"), "RULE:^CN=(.*)$/$1/L")).isEqualTo(Principal.user("ann"));
        assertThat(nameOf(USERS, TestCa.of("Ann"), "RULE:^OU=(.*)$/$1/")).isEqualTo(Principal.ANONYMOUS);
    }
}
