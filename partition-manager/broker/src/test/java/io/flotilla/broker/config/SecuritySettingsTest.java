package io.flotilla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.broker.Broker;
import io.flotilla.broker.access.TestCa;
import io.netty.pkitesting.CertificateBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecuritySettingsTest {
    private static final TestCa AUTHORITY = new TestCa("ours");

    private final Path directory;
    private final Map<String, String> settings = new HashMap<>();

    SecuritySettingsTest(@TempDir Path directory) {
        this.directory = directory;
        settings.put("node.id", "1");
        settings.put("data.dir", directory.resolve("data").toString());
        settings.put("listeners", "GRPC://127.0.0.1:9094,INTERNAL://127.0.0.1:9095");
        settings.put("advertised.listeners", "GRPC://127.0.0.1:9094,INTERNAL://127.0.0.1:9095");
        settings.put("cluster.seeds", "1@127.0.0.1:9094");
    }

    private void close(TestCa signer, CertificateBuilder certificate) throws IOException {
        settings.putAll(TestCa.settings("required", signer.write(directory, certificate)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GRPC://127.0.0.1:9094,INTERNAL://127.0.0.2:9095",
                "GRPC://localhost:9094,INTERNAL://[::1]:9095,HTTP://127.0.0.1:9096,KAFKA://localhost:9092"
            })
    void shouldSayNothingOnLoopback(String listeners) {
        settings.put("listeners", listeners);

        assertThat(InsecureListenerException.check(BrokerConfig.of(settings), false))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GRPC://0.0.0.0:9094,INTERNAL://127.0.0.1:9095",
                "GRPC://127.0.0.1:9094,INTERNAL://[::]:9095",
                "GRPC://127.0.0.1:9094,INTERNAL://127.0.0.1:9095,KAFKA://192.0.2.1:9092",
                "GRPC://127.0.0.1:9094,INTERNAL://127.0.0.1:9095,HTTP://*:9096"
            })
    void shouldRefuseANewBrokerThatOthersReachAndOnlyWarnAnOldOne(String listeners) {
        settings.put("listeners", listeners);
        BrokerConfig unsaid = BrokerConfig.of(settings);
        settings.put("security", "Off");

        assertThatThrownBy(() -> Broker.start(unsaid))
                .isInstanceOf(InsecureListenerException.class)
                .hasMessageContainingAll("security=required", "flotilla cert create", "security=off", "127.0.0.1");
        assertThat(InsecureListenerException.check(unsaid, true))
                .get()
                .asString()
                .contains("'security' is not set");
        assertThat(InsecureListenerException.check(BrokerConfig.of(settings), false))
                .get()
                .asString()
                .startsWith("security=off");
    }

    @Test
    void shouldRefuseCertificatesThatWouldProtectNothing() throws IOException {
        close(AUTHORITY, TestCa.ofBroker(1));
        settings.remove("security");

        assertThatThrownBy(() -> BrokerConfig.of(settings))
                .hasMessageContainingAll("tls.certificate.file", "security=required");
    }

    @Test
    void shouldRefuseTheCertificateOfAnotherBroker() throws IOException {
        close(AUTHORITY, TestCa.ofBroker(2));

        assertThatThrownBy(() -> BrokerConfig.of(settings))
                .hasMessageContainingAll(
                        "flotilla:broker/2", "this broker is flotilla:broker/1", "cert create 1=127.0.0.1");
    }

    @Test
    void shouldRefuseACertificateForOtherHosts() throws IOException {
        close(AUTHORITY, TestCa.ofBroker(1));
        settings.put("listeners", "GRPC://127.0.0.1:9094,INTERNAL://127.0.0.1:9095,KAFKA://127.0.0.1:9092");
        settings.put("advertised.listeners", "GRPC://127.0.0.1:9094,INTERNAL://127.0.0.1:9095,KAFKA://outside:9092");

        assertThatThrownBy(() -> BrokerConfig.of(settings))
                .hasMessageContainingAll("[127.0.0.1]", "advertised as outside");
    }

    @Test
    void shouldRefuseACertificateThatHasEnded() throws IOException {
        close(AUTHORITY, TestCa.ofBroker(1).notAfter(Instant.now().minusSeconds(60)));

        assertThatThrownBy(() -> BrokerConfig.of(settings)).hasMessageContainingAll("tls.certificate.file", "renew it");
    }

    @Test
    void shouldRefuseACertificateOfAnotherAuthority() throws IOException {
        close(new TestCa("theirs"), TestCa.ofBroker(1));
        Files.writeString(directory.resolve("ca.pem"), AUTHORITY.root().getCertificatePEM());

        assertThatThrownBy(() -> BrokerConfig.of(settings)).hasMessageContaining("have it signed by CN=ours");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "security | on | off, optional or required",
                "tls.key.file | '' | flotilla cert create",
                "tls.clients.ca.file | /no/such | there is no such file",
                "ssl.principal.mapping.rules | CN | write DEFAULT or RULE",
                "raft.transport | grpc | choose netty"
            })
    void shouldNameTheSettingAndTheRemedy(String name, String value, String remedy) throws IOException {
        close(AUTHORITY, TestCa.ofBroker(1));
        settings.put(name, value);

        assertThatThrownBy(() -> BrokerConfig.of(settings)).hasMessageContainingAll(name, remedy);
    }
}
