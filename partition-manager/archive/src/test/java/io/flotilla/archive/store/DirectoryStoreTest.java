package io.flotilla.archive.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryStoreTest extends StoreContract {
    private final Path root;

    DirectoryStoreTest(@TempDir Path root) {
        this.root = root;
    }

    @Override
    protected DirectoryStore store() {
        return new DirectoryStore(root);
    }

    @Test
    void shouldNotCreateItsDirectory() {
        Path missing = root.resolve("mount");

        assertThatThrownBy(() -> StoreProbe.run(new DirectoryStore(missing), "a/probe/"))
                .hasMessage(missing + " is not a directory; create it, and mount it on every broker");
        assertThat(missing).doesNotExist();
    }

    @Test
    void shouldDeleteOnlyOldFilesOfUnfinishedWrites() throws IOException {
        Path unfinished = Files.createFile(
                Files.createDirectory(root.resolve(".incoming")).resolve("x"));

        store().deleteAbandonedFiles(Instant.now());
        assertThat(unfinished).exists();

        store().deleteAbandonedFiles(Instant.now().plus(Duration.ofDays(2)));
        assertThat(unfinished).doesNotExist();
    }
}
