package io.flotilla.raftlog.index;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksObject;
import org.rocksdb.Status;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/**
 * One open RocksDB instance with the column families of the index.
 *
 * <p>Threading: thread-safe, but a use after {@link #close} crashes the process; {@link RocksIndexStore} prevents that.
 */
final class RocksDatabase implements AutoCloseable {
    /** The location and resource limits of the database; see {@link RocksIndexStore#open}. */
    record Settings(Path directory, long cacheBytes, long writeBufferBytes, int openFilesMax) {}

    private static final int FORMAT_VERSION = 1;
    private static final byte[] FORMAT_KEY = "format".getBytes(StandardCharsets.US_ASCII);
    private static final int BACKGROUND_JOBS_MAX = 2;

    /** By default RocksDB never rolls its info log, to which it adds statistics every ten minutes, and keeps 1,000 old ones. */
    private static final int INFO_LOG_BYTES_MAX = 1 << 20;

    private static final int INFO_LOGS_MAX = 3;

    /**
     * The first seek after a range deletion sorts all range deletions in the write buffer, and each seek steps over the rows that they
     * cover. They take too little memory to fill the buffer, so it is flushed when it holds this many.
     */
    static final int RANGE_DELETIONS_MAX = 500;

    private final Deque<RocksObject> owned;
    final RocksDB db;
    final ColumnFamilyHandle offsets;
    final ColumnFamilyHandle times;
    final ColumnFamilyHandle marks;
    final WriteOptions unsynced;
    final WriteOptions synced;
    final ColumnFamilyHandle plain;

    private RocksDatabase(Settings settings, Deque<RocksObject> owned) throws RocksDBException {
        this.owned = owned;
        LRUCache cache = own(new LRUCache(settings.cacheBytes()));
        DBOptions options = own(new DBOptions())
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setMaxOpenFiles(settings.openFilesMax())
                .setMaxBackgroundJobs(BACKGROUND_JOBS_MAX)
                .setMaxLogFileSize(INFO_LOG_BYTES_MAX)
                .setKeepLogFileNum(INFO_LOGS_MAX)
                .setWriteBufferManager(own(new WriteBufferManager(settings.writeBufferBytes(), cache)));
        ColumnFamilyOptions rows = own(new ColumnFamilyOptions())
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setMemtableMaxRangeDeletions(RANGE_DELETIONS_MAX)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(cache)
                        .setCacheIndexAndFilterBlocks(true)); // otherwise they would grow outside the cache's limit
        List<ColumnFamilyDescriptor> families = new ArrayList<>();
        for (String name : List.of("default", "offsets", "times", "marks")) {
            families.add(new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.US_ASCII), rows));
        }
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        this.db = own(RocksDB.open(options, settings.directory().toString(), families, handles));
        handles.forEach(this::own);
        this.plain = handles.get(0);
        this.offsets = handles.get(1);
        this.times = handles.get(2);
        this.marks = handles.get(3);
        this.unsynced = own(new WriteOptions());
        this.synced = own(new WriteOptions()).setSync(true);
    }

    private <T extends RocksObject> T own(T object) {
        owned.push(object);
        return object;
    }

    static RocksDatabase open(Settings settings) throws RocksDBException {
        Deque<RocksObject> owned = new ArrayDeque<>();
        try {
            RocksDatabase rocks = new RocksDatabase(settings, owned);
            rocks.checkFormat();
            return rocks;
        } catch (Throwable failure) {
            owned.forEach(RocksObject::close);
            throw failure;
        }
    }

    private void checkFormat() throws RocksDBException {
        byte[] expected =
                ByteBuffer.allocate(Integer.BYTES).putInt(FORMAT_VERSION).array();
        byte @Nullable [] found = db.get(plain, FORMAT_KEY);
        if (found == null) {
            db.put(plain, synced, FORMAT_KEY, expected);
        } else if (!Arrays.equals(found, expected)) {
            throw new RocksDBException(
                    "the index does not have format version " + FORMAT_VERSION,
                    new Status(Status.Code.Corruption, Status.SubCode.None, null));
        }
    }

    @Override
    public void close() {
        owned.forEach(RocksObject::close);
    }
}
