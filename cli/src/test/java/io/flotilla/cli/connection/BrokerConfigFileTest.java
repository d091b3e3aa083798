package io.flotilla.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.ClientSecurity;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BrokerConfigFileTest {
    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;

    private BrokerConfigFile read(String text, Charset charset, Map<String, String> environment) throws IOException {
        return BrokerConfigFile.read(
                Files.write(directory.resolve("broker.properties"), text.getBytes(charset)), environment);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "listeners=GRPC://a:1,INTERNAL://a:2;advertised.listeners=INTERNAL://b:2, GRPC://b:1 | b:1",
                "listeners=GRPC://0.0.0.0:1,INTERNAL://0.0.0.0:2;node.id=1;cluster.seeds=11@c:1,1@d:1,2@e:1 | d:1",
                "listeners=GRPC://[::1]:1,INTERNAL://[::1]:2;broker.id=4;cluster.seeds=1@c:1 | [::1]:1"
            })
    void shouldFindTheAddressThatTheBrokerAdvertises(String lines, String address) throws IOException {
        assertThat(read(lines.replace(';', '\n'), UTF_8, Map.of()).address()).hasToString(address);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "x-UTF-16LE-BOM", "ISO-8859-1"})
    void shouldFindTheFilesWhereTheBrokerDoes(String charset) throws IOException {
        String text =
                "# für später\r\ntls.ca.file = \"~/ca.pem\" \r\ntls.certificate.file=${TLS}/a.pem\r\ntls.key.file=/x";
        Map<String, String> environment = Map.of("HOME", "/home", "TLS", "/tls", "FLOTILLA_TLS_KEY_FILE", "/a.key");

        assertThat(read(text, Charset.forName(charset), environment).security())
                .isEqualTo(ClientSecurity.tls(Path.of("/home/ca.pem"))
                        .withCertificate(Path.of("/tls/a.pem"), Path.of("/a.key")));
    }

    @Test
    void shouldTellThatABrokerHasNoCertificate() throws IOException {
        BrokerConfigFile open = read("node.id=1", UTF_8, Map.of());

        assertThatThrownBy(open::security).hasMessageContainingAll("has no tls.certificate.file", "cert create");
    }
}
