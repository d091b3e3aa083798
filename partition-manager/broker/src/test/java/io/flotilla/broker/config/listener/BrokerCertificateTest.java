package io.flotilla.broker.config.listener;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BrokerCertificateTest {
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
        assertThat(BrokerCertificate.covers(name, host)).isEqualTo(covers);
    }
}
