package io.flotilla.raftlog.index;

import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The index of all logs in one RocksDB, with one memory limit.
 *
 * <table>
 * <caption>Rows, format version 1; integers big-endian, so that keys sort as numbers do</caption>
 * <tr><th>Column family</th><th>Key</th><th>Value</th></tr>
 * <tr><td>default</td><td>{@code format}</td><td>int32 format version</td></tr>
 * <tr><td>default</td><td>group id (16)</td><td>int64 offset up to which keys are covered</td></tr>
 * <tr><td>default</td><td>group id (16), {@code KeyFingerprint} (16)</td>
 *     <td>int64 offset of the key's newest record</td></tr>
 * <tr><td>marks</td><td>group id (16)</td><td>int64 end offset covered</td></tr>
 *   <tr><td>marks</td><td>group id (16), int64 offset of an abort marker</td>
 *       <td>the other components of its {@link AbortedTransaction}, int64 each</td></tr>
 * <tr><td>offsets</td><td>group id (16), int64 offset</td>
 *     <td>int64 segment base, int32 position, int64 largest timestamp before</td></tr>
 * <tr><td>times</td><td>group id (16), int64 largest timestamp before with its sign bit flipped, int64 offset</td>
 *     <td>empty</td></tr>
 * </table>
 *
 * <p>RocksDB checksums its own blocks. Its write-ahead log is synced only by {@link LogIndex#mark}; entries lost in a
 * crash are rebuilt. A database that is corrupt or has another format version is also deleted and rebuilt.
 *
 * <p>After a full disk RocksDB may reject writes permanently: it tries to resume by itself, and gives up if it cannot
 * create a new write-ahead log at that moment. So if a call fails for lack of space and the disk has free space again,
 * the store reopens the same files and retries the call once.
 *
 * <p>Threading: thread-safe. Calls hold the read lock; {@link #close} and {@link #reopen} hold the write lock, because
 * using a closed RocksDB would crash the process.
 */
public final class RocksIndexStore implements IndexStore {
    /** The system property that names a private directory for the native library, in place of the temporary directory. */
    public static final String LIBRARY_DIRECTORY_PROPERTY = "flotilla.rocksdb.library.dir";

    private static final Logger log = LoggerFactory.getLogger(RocksIndexStore.class);

    static final String PROBE_FILE = "room-probe";
    private static final int PROBE_BYTES = 4 << 10;

    /** The messages with which RocksDB reports ENOENT and EIO. */
    private static final List<String> SYSTEM_ERRORS_OF_DAMAGE =
            List.of("No such file or directory", "Input/output error");

    private final ReentrantReadWriteLock lifetime = new ReentrantReadWriteLock();
    private final RocksDatabase.Settings settings;
    private volatile RocksDatabase rocks;
    private boolean closed;

    private RocksIndexStore(RocksDatabase.Settings settings) throws RocksDBException {
        this.settings = settings;
        this.rocks = RocksDatabase.open(settings);
    }

    /**
     * @param cacheBytes the block cache, which includes the write buffers
     * @param writeBufferBytes the memory of all write buffers together
     * @param openFilesMax the maximum number of open files
     * @throws IOException if the directory cannot be used, or another process is using it
     */
    public static RocksIndexStore open(Path directory, long cacheBytes, long writeBufferBytes, int openFilesMax)
            throws IOException {
        loadLibrary();
        Files.createDirectories(directory);
        var settings = new RocksDatabase.Settings(directory, cacheBytes, writeBufferBytes, openFilesMax);
        try {
            return new RocksIndexStore(settings);
        } catch (RocksDBException failure) {
            if (!isDamage(failure)) {
                throw new IOException("cannot open the index in " + directory + ": " + failure.getMessage(), failure);
            }
            log.warn("deleted the corrupt index, which is rebuilt from the segments directory={}", directory, failure);
        }
        delete(directory);
        try {
            return new RocksIndexStore(settings);
        } catch (RocksDBException failure) {
            throw new IOException("cannot create a new index in " + directory + ": " + failure.getMessage(), failure);
        }
    }

    /** RocksDB unpacks its native library into a directory and loads it from there. */
    private static void loadLibrary() throws IOException {
        String directory = System.getProperty(LIBRARY_DIRECTORY_PROPERTY);
        try {
            if (directory != null) {
                NativeLibraryLoader.getInstance().loadLibrary(directory);
            }
            RocksDB.loadLibrary();
        } catch (RuntimeException | UnsatisfiedLinkError notLoaded) {
            throw new IOException(
                    "cannot load the native library of the index: " + notLoaded.getMessage() + "; check that "
                            + Objects.requireNonNullElse(directory, System.getProperty("java.io.tmpdir"))
                            + " is writable and allows programs to run (no noexec), or name another directory with the"
                            + " JVM's flag -Djava.io.tmpdir=DIRECTORY",
                    notLoaded);
        }
    }

    /**
     * Distinguishes corruption from a full disk or a directory in use. A corrupt file name leads to a missing file, a
     * corrupt number to an unsupported format, and a lost sector to an I/O error.
     */
    private static boolean isDamage(RocksDBException failure) {
        Status status = failure.getStatus();
        if (status == null) {
            return false;
        }
        return status.getCode() == Status.Code.Corruption
                || status.getCode() == Status.Code.NotSupported
                || status.getCode() == Status.Code.InvalidArgument
                || (status.getCode() == Status.Code.IOError
                        && SYSTEM_ERRORS_OF_DAMAGE.stream().anyMatch(String.valueOf(failure.getMessage())::contains));
    }

    /** A full disk is no reason to rebuild the index, unless a failed {@link #reopen} has left it closed. */
    static boolean isOutOfSpace(IOException failure) {
        return failure.getCause() instanceof RocksDBException ofRocks
                && ofRocks.getStatus() != null
                && ofRocks.getStatus().getSubCode() == Status.SubCode.NoSpace;
    }

    /** Deletes an index that is not open. All of it can be rebuilt. */
    public static void delete(Path directory) throws IOException {
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    @Override
    public LogIndex of(GroupId log) {
        return new RocksLogIndex(this, log);
    }

    @Override
    public Set<GroupId> logs() throws IOException {
        return call(open -> {
            Set<GroupId> found = new HashSet<>();
            try (RocksIterator rows = open.db.newIterator(open.marks)) {
                for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                    ByteBuffer key = ByteBuffer.wrap(rows.key());
                    found.add(new GroupId(new UUID(key.getLong(), key.getLong())));
                }
                rows.status();
            }
            return found;
        });
    }

    /** A database operation that may be retried after a partial failure. */
    interface Call<T> {
        T run(RocksDatabase rocks) throws RocksDBException;
    }

    /** A {@link Call} without a result. */
    interface Action {
        void run(RocksDatabase rocks) throws RocksDBException;
    }

    void run(Action action) throws IOException {
        call(open -> {
            action.run(open);
            return open;
        });
    }

    <T> T call(Call<T> call) throws IOException {
        RocksDatabase used = rocks;
        try {
            return callOnce(call);
        } catch (IOException failure) {
            if (!isOutOfSpace(failure) || !reopen(used)) {
                throw failure;
            }
        }
        return callOnce(call);
    }

    private <T> T callOnce(Call<T> call) throws IOException {
        lifetime.readLock().lock();
        try {
            if (closed) {
                throw new IOException("the index is closed");
            }
            return call.run(rocks);
        } catch (RocksDBException failure) {
            throw new IOException("the index failed: " + failure.getMessage(), failure);
        } finally {
            lifetime.readLock().unlock();
        }
    }

    /**
     * Reopens the files of a failed database, unless another thread has done so.
     *
     * @return false if the disk is still full; nothing has changed then
     * @throws IOException if the files lack some of the writes; the index is then closed
     */
    boolean reopen(RocksDatabase failed) throws IOException {
        lifetime.writeLock().lock();
        try {
            if (closed || rocks != failed) {
                return true;
            }
            if (!hasFreeSpace()) {
                return false;
            }
            long written = failed.db.getLatestSequenceNumber();
            closed = true;
            failed.close();
            rocks = openWith(written);
            closed = false;
            log.warn("reopened the index, because its disk has free space again directory={}", settings.directory());
            return true;
        } finally {
            lifetime.writeLock().unlock();
        }
    }

    /**
     * Opening flushes all write buffers. A probe file is written too, because a disk with free bytes may be out of
     * inodes.
     */
    private boolean hasFreeSpace() {
        Path probe = settings.directory().resolve(PROBE_FILE);
        try {
            if (Files.getFileStore(settings.directory()).getUsableSpace() < settings.writeBufferBytes()) {
                return false;
            }
            try {
                Files.write(probe, new byte[PROBE_BYTES]);
            } finally {
                Files.deleteIfExists(probe);
            }
            return true;
        } catch (IOException refused) {
            log.debug("the disk of the index is still not writable directory={}", settings.directory(), refused);
            return false;
        }
    }

    /** Open logs rely on rows that were never synced, so the reopened database must contain every earlier write. */
    private RocksDatabase openWith(long written) throws IOException {
        try {
            RocksDatabase opened = RocksDatabase.open(settings);
            long found = opened.db.getLatestSequenceNumber();
            if (found < written) {
                opened.close();
                throw new IOException("its files hold " + found + " of " + written + " writes");
            }
            return opened;
        } catch (RocksDBException | IOException failure) {
            throw new IOException(
                    "the index in " + settings.directory() + " cannot be opened again: " + failure.getMessage(),
                    failure);
        }
    }

    @Override
    public void close() throws IOException {
        lifetime.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                try (RocksDatabase last = rocks) {
                    last.db.syncWal();
                }
            }
        } catch (RocksDBException failure) {
            throw new IOException("cannot sync the index: " + failure.getMessage(), failure);
        } finally {
            lifetime.writeLock().unlock();
        }
    }
}
