package io.flotilla.raftlog.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuarantineTest {
    @Test
    void shouldKeepTheFirstAndTheNewestCopiesOfEachName(@TempDir Path directory) throws IOException {
        Path other = Files.createFile(Quarantine.reserve(directory, "orders-10", Instant.EPOCH));
        List<Path> copies = new ArrayList<>();

        for (int i = 0; i < 10 * Quarantine.COPIES_MAX; i++) {
            Path copy = Files.createDirectory(Quarantine.reserve(directory, "orders-1", Instant.ofEpochSecond(i)));
            Files.createFile(copy.resolve("checkpoint"));
            copies.add(copy);
            assertThat(Quarantine.reserve(directory, "orders-1", Instant.ofEpochSecond(i)))
                    .isEqualTo(copy);
        }

        try (Stream<Path> kept = Files.list(directory)) {
            assertThat(kept)
                    .hasSize(Quarantine.COPIES_MAX + 1)
                    .contains(other, copies.get(0))
                    .containsAll(copies.subList(copies.size() - Quarantine.COPIES_MAX + 1, copies.size()));
        }
    }
}
