package io.flotilla.protocol.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateReloaderTest {
    @Test
    void shouldKeepWhatWasGoodAndTryBadFilesAgainLater(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("certificate"), "first");
        AtomicLong nanos = new AtomicLong();
        AtomicBoolean valid = new AtomicBoolean(true);
        CertificateReloader<String> reloader = CertificateReloader.forBroker(
                List.of(file),
                () -> {
                    if (!valid.get()) {
                        throw new IOException("it is not valid yet");
                    }
                    return Files.readString(file);
                },
                nanos::get);

        Files.writeString(file, "the second");
        assertThat(reloader.current()).isEqualTo("first");
        assertThat(reloader.reloadIfChanged()).isEqualTo("the second");

        valid.set(false);
        Files.writeString(file, "one for tomorrow");
        assertThat(reloader.reloadIfChanged()).isEqualTo("the second");
        valid.set(true);
        assertThat(reloader.reloadIfChanged()).isEqualTo("the second");
        assertThat(reloader.isOutdated()).isTrue();

        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(reloader.reloadIfChanged()).isEqualTo("one for tomorrow");
        assertThat(reloader.isOutdated()).isFalse();
    }
}
