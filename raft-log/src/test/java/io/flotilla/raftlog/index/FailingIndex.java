package io.flotilla.raftlog.index;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;

/** The real index, on a disk that can fail temporarily. */
public final class FailingIndex {
    private final Path directory;
    private final RebuildingIndexStore store;

    private FailingIndex(Path directory, RebuildingIndexStore store) {
        this.directory = directory;
        this.store = store;
    }

    public static FailingIndex open(Path directory) throws IOException {
        return new FailingIndex(directory, RebuildingIndexStore.open(directory, 4 << 20, 4 << 20, 64));
    }

    public IndexStore store() {
        return store;
    }

    /** Has one write fail; the disk is sound again when this returns. */
    public void failOnce() throws IOException {
        RocksDatabase rocks = ((RocksIndexStore) store.current()).call(open -> open);
        Path aside = directory.resolveSibling("aside");
        Files.move(directory, aside);
        Files.createFile(directory);
        try (FlushOptions wait = new FlushOptions()) {
            assertThatThrownBy(() -> {
                        rocks.db.put(rocks.offsets, new byte[24], new byte[20]); // a row of no log, to be written
                        rocks.db.flush(wait, rocks.offsets);
                    })
                    .isInstanceOf(RocksDBException.class);
        } finally {
            Files.delete(directory);
            Files.move(aside, directory);
        }
    }
}
