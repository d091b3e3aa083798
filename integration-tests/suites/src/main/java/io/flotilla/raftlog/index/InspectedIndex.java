package io.flotilla.raftlog.index;

import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksIterator;

/** The real index for a simulation: it counts its rows, and it does not sync its writes, which would take most of the run time. */
public final class InspectedIndex implements AutoCloseable {
    private static final int GROUP_ID_BYTES = 2 * Long.BYTES;

    private final RocksIndexStore store;

    private InspectedIndex(RocksIndexStore store) {
        this.store = store;
    }

    /** Takes the parameters of {@link RocksIndexStore#open}. */
    public static InspectedIndex open(Path directory, long cacheBytes, long writeBufferBytes, int openFilesMax)
            throws IOException {
        RocksIndexStore store = RocksIndexStore.open(directory, cacheBytes, writeBufferBytes, openFilesMax);
        store.run(rocks -> rocks.synced.setSync(false));
        return new InspectedIndex(store);
    }

    public LogIndex of(GroupId log) {
        return store.of(log);
    }

    /** Counts the rows of each log that has any, in all column families. */
    public Map<GroupId, Long> countRows() throws IOException {
        return store.call(rocks -> {
            Map<GroupId, Long> counts = new HashMap<>();
            for (ColumnFamilyHandle family : List.of(rocks.plain, rocks.offsets, rocks.times, rocks.marks)) {
                try (RocksIterator rows = rocks.db.newIterator(family)) {
                    for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                        ByteBuffer key = ByteBuffer.wrap(rows.key());
                        if (key.remaining() >= GROUP_ID_BYTES) {
                            counts.merge(new GroupId(new UUID(key.getLong(), key.getLong())), 1L, Long::sum);
                        }
                    }
                    rows.status();
                }
            }
            return counts;
        });
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
