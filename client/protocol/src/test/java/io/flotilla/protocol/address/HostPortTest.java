package io.flotilla.protocol.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostPortTest {
    @ParameterizedTest
    @CsvSource({
        "broker-1:9094, broker-1, 9094",
        "' broker-1:9094 ', broker-1, 9094",
        "my_project_broker_1:9094, my_project_broker_1, 9094",
        "127.0.0.1:1, 127.0.0.1, 1",
        "[::1]:9094, ::1, 9094",
        "[fe80::1%eth0]:65535, fe80::1%eth0, 65535"
    })
    void shouldParseHostAndPort(String text, String host, int port) {
        assertThat(HostPort.parse(text)).isEqualTo(new HostPort(host, port));
        assertThat(HostPort.parse(text)).hasToString(text.strip());
        assertThat(HostPort.parse(text, 7)).isEqualTo(new HostPort(host, port));
    }

    @ParameterizedTest
    @CsvSource({"broker-1, broker-1", "[::1], ::1"})
    void shouldTakeTheDefaultPortWhereNoneIsNamed(String text, String host) {
        assertThat(HostPort.parse(text, 9094)).isEqualTo(new HostPort(host, 9094));
        assertThatThrownBy(() -> HostPort.parse(text)).hasMessageContaining("write " + text + ":port");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`` | write host:port",
                "grpc://broker-1:9094 | write broker-1:9094, without 'grpc://'",
                "http://localhost:9096/metrics | write localhost:9096, without 'http://'",
                "a:1 b:2 | separate several by commas",
                "a:1;b:2 | separate several by commas",
                "::1 | in brackets, as in [::1]:9094",
                "::1:9094 | in brackets, as in [::1]:9094",
                "[::1:9094 | lacks the bracket",
                "1@a:9094 | '1@a' is not a host name",
                ":9094 | '' is not a host name",
                "a: | does not end in a port number",
                "a:http | does not end in a port number",
                "a:0 | outside [1, 65535]",
                "a:70000 | port 70000 of host a is outside [1, 65535]"
            })
    void shouldSayWhatToWriteInstead(String text, String reason) {
        assertThatThrownBy(() -> HostPort.parse(text, 9094))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void shouldKeepAnAddressWithoutItsBrackets() {
        assertThat(new HostPort("[::1]", 9094)).isEqualTo(new HostPort("::1", 9094));
    }
}
