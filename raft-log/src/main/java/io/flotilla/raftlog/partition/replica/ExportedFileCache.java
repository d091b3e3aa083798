package io.flotilla.raftlog.partition.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.catchup.ReplicaSource;
import io.flotilla.raftlog.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The segment files that other brokers are fetching. Each stays open for a while, so that the fetch can finish even if
 * retention deletes the file.
 *
 * <p>Threading: thread-safe.
 */
final class ExportedFileCache implements AutoCloseable {
    private static final int FILES_MAX = 16;
    private static final long IDLE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private final LongSupplier nanoTime;

    /** Least recently used first. */
    @GuardedBy("this")
    private final Map<Path, OpenFile> files = new LinkedHashMap<>(16, 0.75f, true);

    private static final class OpenFile {
        final DiskFile file;
        long usedAtNanos;

        OpenFile(DiskFile file) {
            this.file = file;
        }
    }

    ExportedFileCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * @return at least one and at most {@code length} bytes from the position
     * @throws ReplicaSource.Gone if the file is missing or shorter
     */
    synchronized ByteBuffer read(Path path, int position, int length) throws IOException {
        closeIdle();
        ByteBuffer bytes = ByteBuffer.allocate(length);
        opened(path).readUpTo(bytes, position);
        if (bytes.flip().remaining() == 0) {
            throw new ReplicaSource.Gone("segment " + path.getFileName() + " ends before byte " + position);
        }
        return bytes;
    }

    @GuardedBy("this")
    private DiskFile opened(Path path) throws IOException {
        OpenFile open = files.get(path);
        if (open == null) {
            try {
                open = new OpenFile(DiskFile.open(path, StandardOpenOption.READ));
            } catch (NoSuchFileException deleted) {
                throw new ReplicaSource.Gone("segment " + path.getFileName() + " was deleted");
            }
            files.put(path, open);
        }
        open.usedAtNanos = nanoTime.getAsLong();
        return open.file;
    }

    synchronized void closeIdle() throws IOException {
        long now = nanoTime.getAsLong();
        Iterator<OpenFile> oldestFirst = files.values().iterator();
        while (oldestFirst.hasNext()) {
            OpenFile file = oldestFirst.next();
            if (files.size() <= FILES_MAX && now - file.usedAtNanos <= IDLE_NANOS_MAX) {
                return;
            }
            file.file.close();
            oldestFirst.remove();
        }
    }

    /** Closes the files of a directory. */
    synchronized void closeIn(Path directory) {
        files.entrySet().removeIf(file -> file.getKey().startsWith(directory) && closed(file.getValue()));
    }

    @Override
    public synchronized void close() {
        files.values().removeIf(ExportedFileCache::closed);
    }

    /** A failure to close a read-only file loses nothing. */
    private static boolean closed(OpenFile file) {
        try {
            file.file.close();
        } catch (IOException ignored) {
            return true;
        }
        return true;
    }
}
