package io.flotilla.raftlog.index;

import io.flotilla.raftlog.compaction.KeyFingerprint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** The key rows of one log; {@link RocksIndexStore} documents their format. */
final class RocksKeyIndex implements KeyIndex {
    private final RocksIndexStore store;
    private final byte[] prefix;

    RocksKeyIndex(RocksIndexStore store, byte[] prefix) {
        this.store = store;
        this.prefix = prefix;
    }

    @Override
    public Found find(KeyFingerprint key) throws IOException {
        return store.call(rocks -> new Found(numberAt(rocks, prefix, 0), numberAt(rocks, rowOf(key), ABSENT)));
    }

    @Override
    public void extend(long from, long upTo, Map<KeyFingerprint, Long> newest) throws IOException {
        store.run(rocks -> {
            if (numberAt(rocks, prefix, 0) != from) {
                return;
            }
            try (WriteBatch rows = new WriteBatch()) {
                for (Map.Entry<KeyFingerprint, Long> key : newest.entrySet()) {
                    if (key.getValue() == ABSENT) {
                        rows.delete(rocks.plain, rowOf(key.getKey()));
                    } else {
                        rows.put(rocks.plain, rowOf(key.getKey()), bytesOf(key.getValue()));
                    }
                }
                rows.put(rocks.plain, prefix, bytesOf(upTo));
                rocks.db.write(rocks.unsynced, rows);
            }
        });
    }

    @Override
    public void clear() throws IOException {
        store.run(
                rocks -> rocks.db.deleteRange(rocks.plain, rocks.unsynced, prefix, RocksLogIndex.afterAllKeys(prefix)));
    }

    private static long numberAt(RocksDatabase rocks, byte[] row, long otherwise) throws RocksDBException {
        byte @Nullable [] value = rocks.db.get(rocks.plain, row);
        return value == null ? otherwise : ByteBuffer.wrap(value).getLong();
    }

    private byte[] rowOf(KeyFingerprint key) {
        return ByteBuffer.allocate(prefix.length + 2 * Long.BYTES)
                .put(prefix)
                .putLong(key.high())
                .putLong(key.low())
                .array();
    }

    private static byte[] bytesOf(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }
}
