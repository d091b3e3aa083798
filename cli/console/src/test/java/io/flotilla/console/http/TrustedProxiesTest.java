package io.flotilla.console.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.InetAddresses;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrustedProxiesTest {
    private final TrustedProxies proxies = TrustedProxies.parse(List.of("10.0.0.0/8", "2001:db8::1"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            192.0.2.9   | 192.0.2.1            | 192.0.2.9
            11.0.0.1    | 192.0.2.1            | 11.0.0.1
            10.1.2.3    | 192.0.2.1            | 192.0.2.1
            10.1.2.3    | 192.0.2.1, 192.0.2.2 | 192.0.2.2
            2001:db8::1 | 192.0.2.1, 10.0.0.7  | 192.0.2.1
            10.1.2.3    | 192.0.2.1, unknown   | 10.1.2.3
            """)
    void shouldBelieveOnlyNamedProxies(String caller, String header, String browser) {
        assertThat(proxies.browserOf(InetAddresses.forString(caller), List.of(header)))
                .isEqualTo(InetAddresses.forString(browser));
    }

    @ParameterizedTest
    @ValueSource(strings = {"proxy.example", "10.0.0.0/33", "10.0.0.0/"})
    void shouldRefuseWhatIsNoNetwork(String text) {
        assertThatThrownBy(() -> TrustedProxies.parse(List.of(text))).hasMessageContaining(text);
    }
}
