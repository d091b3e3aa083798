package io.flotilla.raftlog.index;

import static io.flotilla.raftlog.index.IndexStoreContract.LOG;
import static io.flotilla.raftlog.index.IndexStoreContract.point;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;

/** Simulates a full disk by linking the names of RocksDB's next tables to {@code /dev/full}. */
@EnabledOnOs(OS.LINUX)
class IndexOnAFullDiskTest {
    private static final Path FULL = Path.of("/dev/full");
    private static final int TABLES = 200;

    private final Path directory;
    private final RebuildingIndexStore store;
    private final RocksIndexStore rocks;
    private final LogIndex index;
    private final List<Path> links = new ArrayList<>();

    IndexOnAFullDiskTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.store = RebuildingIndexStore.open(directory, 4 << 20, 4 << 20, 64);
        this.rocks = (RocksIndexStore) store.current();
        this.index = store.of(LOG);
        index.add(List.of(point(10, 1)));
        index.mark(15);
        index.add(List.of(point(20, 2)));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void shouldTakeWritesAsSoonAsThereIsRoomAndKeepWhatItHad() throws Exception {
        fill();
        makeRoom();

        index.add(List.of(point(30, 3)));

        assertThat(index.marked()).hasValue(15);
        assertThat(index.atOrBefore(25)).contains(point(20, 2));
        assertThat(index.atOrBefore(35)).contains(point(30, 3));
        assertThat(store.current()).isSameAs(rocks);
    }

    @Test
    void shouldRefuseWritesAndServeReadsWhileThereIsNoRoom() throws Exception {
        fill();
        Files.createSymbolicLink(directory.resolve(RocksIndexStore.PROBE_FILE), FULL);

        assertThatThrownBy(() -> index.add(List.of(point(30, 3)))).hasMessageContaining("No space left on device");

        assertThat(index.atOrBefore(35)).contains(point(20, 2));
        makeRoom();
        index.mark(25);
        assertThat(index.marked()).hasValue(25);
    }

    @Test
    void shouldBeRebuiltIfItsFilesCannotBeOpenedAgain() throws IOException {
        Files.writeString(directory.resolve("CURRENT"), "MANIFEST-000099\n");

        assertThatThrownBy(() -> rocks.reopen(rocks.call(open -> open))).hasMessageContaining("cannot be opened again");

        index.add(List.of(point(30, 3)));
        assertThat(index.atOrBefore(35)).contains(point(30, 3));
        assertThat(store.of(LOG).marked()).isEmpty();
    }

    @Test
    void shouldBeRebuiltIfItsFilesHaveLostAWrite() throws IOException {
        try (DirectoryStream<Path> writtenAhead = Files.newDirectoryStream(directory, "*.log")) {
            for (Path file : writtenAhead) {
                byte[] bytes = Files.readAllBytes(file);
                Files.write(file, Arrays.copyOf(bytes, bytes.length - Long.BYTES));
            }
        }

        assertThatThrownBy(() -> rocks.reopen(rocks.call(open -> open))).hasMessageContaining("4 of 6 writes");

        assertThat(store.of(LOG).marked()).isEmpty();
    }

    @Test
    void shouldBeOpenedAgainOnceForAllWhoMetTheSameFailure() throws IOException {
        RocksDatabase failed = rocks.call(open -> open);
        rocks.reopen(failed);
        RocksDatabase next = rocks.call(open -> open);

        assertThat(rocks.reopen(failed)).isTrue();

        assertThat(rocks.<RocksDatabase>call(open -> open)).isSameAs(next).isNotSameAs(failed);
    }

    @Test
    void shouldStayOpenWhileTheDiskCannotTakeItsWriteBuffers(@TempDir Path other) throws IOException {
        long writeBufferBytes = 2 * Files.getFileStore(other).getUsableSpace();
        try (RocksIndexStore large = RocksIndexStore.open(other, 4 << 20, writeBufferBytes, 64)) {
            assertThat(large.reopen(large.call(open -> open))).isFalse();

            assertThat(large.logs()).isEmpty();
        }
    }

    private void fill() throws IOException, RocksDBException {
        RocksDatabase open = rocks.call(database -> database);
        open.db.disableFileDeletions(); // or it would take the links for tables that it needs no more
        for (int number = 1; number <= TABLES; number++) {
            links.add(
                    Files.createSymbolicLink(directory.resolve(String.format(Locale.ROOT, "%06d.sst", number)), FULL));
        }
        try (FlushOptions wait = new FlushOptions()) {
            assertThatThrownBy(() -> open.db.flush(wait, open.offsets)).hasMessageContaining("No space left on device");
        }
    }

    private void makeRoom() throws IOException {
        for (Path link : links) {
            if (Files.isSymbolicLink(link)) {
                Files.deleteIfExists(link);
            }
        }
    }
}
