package io.flotilla.raftlog.raft.tls;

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

class RenewableTest {
    @Test
    void shouldKeepWhatWasGoodAndTryBadFilesAgainLater(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("certificate"), "first");
        AtomicLong nanos = new AtomicLong();
        AtomicBoolean valid = new AtomicBoolean(true);
        Renewable<String> renewable = Renewable.open(
                List.of(file),
                () -> {
                    if (!valid.get()) {
                        throw new IOException("it is not valid yet");
                    }
                    return Files.readString(file);
                },
                nanos::get);

        Files.writeString(file, "the second");
        assertThat(renewable.current()).isEqualTo("the second");

        valid.set(false);
        Files.writeString(file, "one for tomorrow");
        assertThat(renewable.current()).isEqualTo("the second");
        valid.set(true);
        assertThat(renewable.current()).isEqualTo("the second");
        assertThat(renewable.isOutdated()).isTrue();

        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(renewable.current()).isEqualTo("one for tomorrow");
        assertThat(renewable.isOutdated()).isFalse();
    }
}
