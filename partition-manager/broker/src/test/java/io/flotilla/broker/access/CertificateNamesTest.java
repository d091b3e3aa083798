package io.flotilla.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.access.Principal;
import io.netty.pkitesting.CertificateBuilder;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateNamesTest {
    private static final TestAuthority BROKERS = new TestAuthority("brokers");
    private static final TestAuthority USERS = new TestAuthority("users");

    private static Principal nameOf(TestAuthority signer, CertificateBuilder certificate, String rules) {
        return new CertificateNames(
                        List.of(BROKERS.root().getCertificate()),
                        List.of(USERS.root().getCertificate()),
                        rules)
                .principalOf(signer.sign(certificate).getCertificate());
    }

    @Test
    void shouldMakeABrokerOnlyOfWhatTheBrokersAuthorityHasSignedAsOne() {
        assertThat(nameOf(BROKERS, TestAuthority.ofBroker(3), "DEFAULT")).isEqualTo(Principal.broker("3"));
        assertThat(nameOf(
                        BROKERS,
                        TestAuthority.of("old").addSanUriName(URI.create("flotilla://c/broker/3-ab")),
                        "DEFAULT"))
                .isEqualTo(Principal.broker("3"));
        assertThat(nameOf(USERS, TestAuthority.ofBroker(3), "DEFAULT")).isEqualTo(Principal.user("CN=broker 3"));
        assertThat(nameOf(BROKERS, TestAuthority.of("ann"), "DEFAULT")).isEqualTo(Principal.ANONYMOUS);
    }

    @Test
    void shouldTakeNoCertificateThatHasEnded() {
        assertThat(nameOf(
                        BROKERS,
                        TestAuthority.ofBroker(3).notAfter(Instant.now().minusSeconds(60)),
                        "DEFAULT"))
                .isEqualTo(Principal.ANONYMOUS);
    }

    @Test
    void shouldNameUsersByKafkasRules() {
        assertThat(nameOf(USERS, TestAuthority.of("Ann"), "RULE:^CN=(.*)$/$1/L"))
                .isEqualTo(Principal.user("ann"));
        assertThat(nameOf(USERS, TestAuthority.of("Ann"), "RULE:^OU=(.*)$/$1/")).isEqualTo(Principal.ANONYMOUS);
    }

    @ParameterizedTest
    @CsvSource({
        "Broker-1, broker-1, true",
        "*.example.org, a.example.org, true",
        "*.example.org, a.b.example.org, false",
        "*.example.org, example.org, false",
        "0:0:0:0:0:0:0:1, ::1, true",
        "*.0.0.1, 127.0.0.1, false"
    })
    void shouldMatchHostsAsClientsDo(String name, String host, boolean covers) {
        assertThat(OwnCertificate.covers(name, host)).isEqualTo(covers);
    }
}
