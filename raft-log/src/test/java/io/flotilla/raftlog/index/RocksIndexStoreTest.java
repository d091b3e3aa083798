package io.flotilla.raftlog.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RocksIndexStoreTest extends IndexStoreContract {
    private final Path directory;

    RocksIndexStoreTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Override
    IndexStore openStore() throws IOException {
        return RocksIndexStore.open(directory, 4 << 20, 4 << 20, 64);
    }

    @Test
    void shouldKeepWhatWasMarked() throws IOException {
        store.of(LOG).add(List.of(point(10, 1)));
        store.of(LOG).mark(20);

        store.close();
        store = openStore();

        assertThat(store.of(LOG).marked()).hasValue(20);
        assertThat(store.of(LOG).atOrBefore(15)).contains(point(10, 1));
    }

    @Test
    void shouldKeepFewInfoLogsHoweverOftenItIsOpened() throws IOException {
        for (int opening = 0; opening < 30; opening++) {
            store.close();
            store = openStore();
        }

        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.filter(file -> file.getFileName().toString().startsWith("LOG")))
                    .hasSizeBetween(1, 3);
        }
    }

    @Test
    @Tag("long")
    void shouldFlushAWriteBufferThatHoldsManyRangeDeletions() throws IOException {
        LogIndex index = store.of(LOG);
        int deletions = 10 * RocksDatabase.RANGE_DELETIONS_MAX;

        for (int offset = 0; offset <= deletions; offset++) {
            index.add(List.of(point(offset, offset)));
            index.dropBefore(offset);
        }

        long buffered = ((RocksIndexStore) store)
                .call(rocks -> rocks.db.getLongProperty(rocks.offsets, "rocksdb.num-entries-active-mem-table"));
        assertThat(buffered).isLessThan(3L * RocksDatabase.RANGE_DELETIONS_MAX);
        assertThat(index.atOrBefore(deletions - 1)).isEmpty();
        assertThat(index.atOrBefore(deletions)).contains(point(deletions, deletions));
    }

    @Test
    void shouldStartEmptyInPlaceOfACorruptDatabase() throws IOException {
        store.of(LOG).mark(20);
        store.close();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().startsWith("MANIFEST")) {
                    Files.write(file, new byte[100]);
                }
            }
        }

        store = openStore();

        assertThat(store.logs()).isEmpty();
        addNeighbours();
    }

    @Test
    void shouldStartEmptyInPlaceOfADatabaseThatNamesAMissingFile() throws IOException {
        store.of(LOG).mark(20);
        store.close();
        Files.writeString(directory.resolve("CURRENT"), "MANIFEST-000099\n");

        store = openStore();

        assertThat(store.logs()).isEmpty();
        addNeighbours();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldStartEmptyInPlaceOfADatabaseThatTheDiskCannotRead() throws IOException {
        store.of(LOG).mark(20);
        store.close();
        Files.delete(directory.resolve("CURRENT"));
        Files.createSymbolicLink(directory.resolve("CURRENT"), Path.of("/proc/self/mem")); // reads of it fail with EIO

        store = openStore();

        assertThat(store.logs()).isEmpty();
        addNeighbours();
    }

    @Test
    void shouldRefuseADirectoryInUseAndLeaveItAlone() throws IOException {
        store.of(LOG).mark(20);

        assertThatThrownBy(this::openStore).isInstanceOf(IOException.class).hasMessageContaining("lock");
        assertThat(store.of(LOG).marked()).hasValue(20);
    }

    @Test
    void shouldFailCallsAfterItsEnd() throws IOException {
        LogIndex index = store.of(LOG);
        store.close();

        assertThatThrownBy(() -> index.atOrBefore(1))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("closed");
        store = openStore();
        addNeighbours();
    }
}
