package io.flotilla.raftlog.index;

import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;

/** The offset, time and abort rows of one log; {@link RocksIndexStore} documents their format. */
final class RocksLogIndex implements LogIndex {
    private static final int PREFIX_BYTES = 16;
    private static final int OFFSET_ROW_BYTES = Long.BYTES + Integer.BYTES + Long.BYTES;
    private static final byte[] EMPTY = new byte[0];

    private final RocksIndexStore store;
    private final byte[] prefix;

    RocksLogIndex(RocksIndexStore store, GroupId log) {
        this.store = store;
        this.prefix = ByteBuffer.allocate(PREFIX_BYTES)
                .putLong(log.value().getMostSignificantBits())
                .putLong(log.value().getLeastSignificantBits())
                .array();
    }

    @Override
    public void add(List<IndexEntry> entries) throws IOException {
        if (entries.isEmpty()) {
            return;
        }
        store.run(rocks -> {
            try (WriteBatch rows = new WriteBatch()) {
                for (IndexEntry entry : entries) {
                    rows.put(rocks.offsets, offsetKey(entry.offset()), offsetRow(entry));
                    rows.put(rocks.times, timeKey(entry.maxTimestampBefore(), entry.offset()), EMPTY);
                }
                rocks.db.write(rocks.unsynced, rows);
            }
        });
    }

    @Override
    public void addAborted(AbortedTransaction aborted) throws IOException {
        byte[] row = ByteBuffer.allocate(4 * Long.BYTES)
                .putLong(aborted.producerId())
                .putLong(aborted.firstOffset())
                .putLong(aborted.lastStableOffset())
                .putLong(aborted.previousEnd())
                .array();
        store.run(rocks -> rocks.db.put(rocks.marks, rocks.unsynced, offsetKey(aborted.markerOffset()), row));
    }

    @Override
    public List<AbortedTransaction> abortedFrom(long markerOffset, int countMax) throws IOException {
        return store.call(rocks -> find(rocks, rocks.marks, rows -> rows.seek(offsetKey(markerOffset)), rows -> {
                    List<AbortedTransaction> found = new ArrayList<>();
                    for (; rows.isValid() && found.size() < countMax; rows.next()) {
                        ByteBuffer row = ByteBuffer.wrap(rows.value());
                        found.add(new AbortedTransaction(
                                row.getLong(),
                                row.getLong(),
                                ByteBuffer.wrap(rows.key()).getLong(PREFIX_BYTES),
                                row.getLong(),
                                row.getLong()));
                    }
                    return found;
                })
                .orElse(List.of()));
    }

    @Override
    public Optional<IndexEntry> atOrBefore(long offset) throws IOException {
        return store.call(rocks -> atOrBefore(rocks, offset));
    }

    private Optional<IndexEntry> atOrBefore(RocksDatabase rocks, long offset) throws RocksDBException {
        return find(
                rocks,
                rocks.offsets,
                rows -> rows.seekForPrev(offsetKey(offset)),
                rows -> entryOf(ByteBuffer.wrap(rows.key()), ByteBuffer.wrap(rows.value())));
    }

    @Override
    public OptionalLong lastBeforeTime(long timestampMillis) throws IOException {
        // No record precedes offset 0, so this key sorts after all entries with smaller timestamps.
        return store.call(rocks -> find(
                        rocks,
                        rocks.times,
                        rows -> rows.seekForPrev(timeKey(timestampMillis, 0)),
                        rows -> OptionalLong.of(ByteBuffer.wrap(rows.key()).getLong(PREFIX_BYTES + Long.BYTES)))
                .orElse(OptionalLong.empty()));
    }

    /** Reads the row of this log at which a seek ends. Without bounds a seek would step over all deleted rows of other logs. */
    private <T> Optional<T> find(
            RocksDatabase rocks,
            ColumnFamilyHandle family,
            Consumer<RocksIterator> seek,
            Function<RocksIterator, T> read)
            throws RocksDBException {
        try (Slice lower = new Slice(prefix);
                Slice upper = new Slice(afterAllKeys(prefix));
                ReadOptions bounds =
                        new ReadOptions().setIterateLowerBound(lower).setIterateUpperBound(upper);
                RocksIterator rows = rocks.db.newIterator(family, bounds)) {
            seek.accept(rows);
            rows.status();
            return rows.isValid() ? Optional.of(read.apply(rows)) : Optional.empty();
        }
    }

    static byte[] afterAllKeys(byte[] prefix) {
        byte[] last = Arrays.copyOf(prefix, PREFIX_BYTES + 2 * Long.BYTES + 1);
        Arrays.fill(last, PREFIX_BYTES, last.length, (byte) 0xFF); // longer than any key
        return last;
    }

    @Override
    public void truncateTo(long endOffset, long maxTimestampBefore) throws IOException {
        store.run(rocks -> {
            deleteFrom(rocks, rocks.marks, offsetKey(endOffset));
            deleteFrom(rocks, rocks.offsets, offsetKey(endOffset));
            deleteFrom(rocks, rocks.times, timeKey(maxTimestampBefore, endOffset));
        });
    }

    /** Deletes this log's rows from a key on, leaving no tombstone where there is none. */
    private void deleteFrom(RocksDatabase rocks, ColumnFamilyHandle family, byte[] from) throws RocksDBException {
        if (find(rocks, family, rows -> rows.seek(from), RocksIterator::key).isPresent()) {
            rocks.db.deleteRange(family, rocks.unsynced, from, afterAllKeys(prefix));
        }
    }

    @Override
    public void dropBefore(long startOffset) throws IOException {
        if (startOffset == 0) {
            return;
        }
        store.run(rocks -> {
            deleteBefore(rocks, rocks.marks, offsetKey(0), offsetKey(startOffset));
            // The last removed entry bounds the time rows, because an empty log has no first remaining entry.
            Optional<IndexEntry> last = atOrBefore(rocks, startOffset - 1);
            if (last.isPresent()) {
                deleteBefore(rocks, rocks.times, prefix, timeKey(last.get().maxTimestampBefore(), startOffset));
                deleteBefore(rocks, rocks.offsets, prefix, offsetKey(startOffset));
            }
        });
    }

    /** Deletes this log's rows between two keys. The range starts at the first row, because overlapping ranges cost quadratic time. */
    private void deleteBefore(RocksDatabase rocks, ColumnFamilyHandle family, byte[] from, byte[] to)
            throws RocksDBException {
        Optional<byte[]> first = find(rocks, family, rows -> rows.seek(from), RocksIterator::key);
        if (first.isPresent() && Arrays.compareUnsigned(first.get(), to) < 0) {
            rocks.db.deleteRange(family, rocks.unsynced, first.get(), to);
        }
    }

    @Override
    public void mark(long endOffset) throws IOException {
        byte[] row = ByteBuffer.allocate(Long.BYTES).putLong(endOffset).array();
        store.run(rocks -> {
            // It syncs all that was written before it, too. The index of an empty log costs nothing to rebuild.
            rocks.db.put(rocks.marks, endOffset == 0 ? rocks.unsynced : rocks.synced, prefix, row);
        });
    }

    @Override
    public OptionalLong marked() throws IOException {
        return store.call(rocks -> {
            byte @Nullable [] row = rocks.db.get(rocks.marks, prefix);
            return row == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(ByteBuffer.wrap(row).getLong());
        });
    }

    @Override
    public void clear() throws IOException {
        store.run(rocks -> {
            deleteFrom(rocks, rocks.plain, prefix);
            if (rocks.db.get(rocks.marks, prefix) != null) { // a new log has none, and needs no sync
                rocks.db.delete(rocks.marks, rocks.synced, prefix); // first: rows without a mark are not trusted
            }
            deleteFrom(rocks, rocks.marks, offsetKey(0));
            deleteFrom(rocks, rocks.offsets, prefix);
            deleteFrom(rocks, rocks.times, prefix);
        });
    }

    @Override
    public Optional<KeyIndex> keys() {
        return Optional.of(new RocksKeyIndex(store, prefix));
    }

    private byte[] offsetKey(long offset) {
        return ByteBuffer.allocate(PREFIX_BYTES + Long.BYTES)
                .put(prefix)
                .putLong(offset)
                .array();
    }

    private byte[] timeKey(long timestampMillis, long offset) {
        return ByteBuffer.allocate(PREFIX_BYTES + 2 * Long.BYTES)
                .put(prefix)
                .putLong(timestampMillis ^ Long.MIN_VALUE)
                .putLong(offset)
                .array();
    }

    private static byte[] offsetRow(IndexEntry entry) {
        return ByteBuffer.allocate(OFFSET_ROW_BYTES)
                .putLong(entry.segmentBase())
                .putInt(entry.position())
                .putLong(entry.maxTimestampBefore())
                .array();
    }

    private static IndexEntry entryOf(ByteBuffer key, ByteBuffer row) {
        return new IndexEntry(key.getLong(PREFIX_BYTES), row.getLong(), row.getInt(), row.getLong());
    }
}
