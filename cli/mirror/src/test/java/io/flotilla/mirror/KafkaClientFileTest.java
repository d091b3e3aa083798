package io.flotilla.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaClientFileTest {
    private final Path file;

    KafkaClientFileTest(@TempDir Path directory) {
        file = directory.resolve("kafka.properties");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldReadAFileAsWindowsSavesIt(String encoding) throws IOException {
        Files.writeString(
                file,
                "\uFEFF# Kafka\r\n\r\nSecurity.Protocol = SASL_SSL \r\nsasl.jaas.config=Module required \\\r\n  password=\"pä=ss\";\r\n",
                Charset.forName(encoding));

        assertThat(KafkaClientFile.read(file))
                .isEqualTo(Map.of(
                        "security.protocol", "SASL_SSL", "sasl.jaas.config", "Module required password=\"pä=ss\";"));
    }

    @Test
    void shouldKeepTheLetterCaseOfThePluginsSettings() throws IOException {
        Files.writeString(file, "config.providers=myVault\nconfig.providers.myVault.class=a.Vault");

        assertThat(KafkaClientFile.read(file)).containsOnlyKeys("config.providers", "config.providers.myVault.class");
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "password=secret\\u12", "password=secretä"})
    void shouldNameABadLineWithoutShowingIt(String line) throws IOException {
        Files.writeString(file, "a=b\n" + line, StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> KafkaClientFile.read(file))
                .hasMessageContaining("line 2")
                .hasMessageNotContaining("secret");
    }

    @Test
    void shouldRefuseAMissingOrHugeFile() throws IOException {
        assertThatThrownBy(() -> KafkaClientFile.read(file)).hasMessageContaining("no such file");

        Files.write(file, new byte[10 << 20]);
        assertThatThrownBy(() -> KafkaClientFile.read(file)).hasMessageContaining("larger than 1 MiB");
    }
}
