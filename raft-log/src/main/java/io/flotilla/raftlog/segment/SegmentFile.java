package io.flotilla.raftlog.segment;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.io.DiskFile;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reference-counted file of a segment. It is open at least from the first {@link #retain} to the last
 * {@link #release}, so a reader can finish even if the segment is deleted. The log holds a reference while it writes
 * the file.
 *
 * <p>Threading: thread-safe; callers must order writes to the same bytes. Only opening and ending the file take a lock.
 */
final class SegmentFile {
    private static final Logger log = LoggerFactory.getLogger(SegmentFile.class);

    private static final Path NOWHERE = Path.of("/dev/null");

    /** The count of a file that has no references and is not open. */
    private static final int CLOSED = -1;

    /** Added to the count when the segment is gone. The count is then negative, which prevents new references. */
    private static final int ENDED = Integer.MIN_VALUE;

    private final Path path;
    private final SegmentFileCache files;
    private final AtomicInteger users;

    /** Set while the file is open. It changes under the lock, and never while there are references. */
    private @Nullable DiskFile file;

    /** Opened by the first {@link #transferTo}, which {@link DiskFile} does not support; closed with the file. */
    @GuardedBy("this")
    private @Nullable FileChannel sender;

    /** Whether it was retained since the last call of {@link #closeIfIdle}. */
    private volatile boolean usedLately;

    private SegmentFile(Path path, SegmentFileCache files, @Nullable DiskFile file) {
        this.path = path;
        this.files = files;
        this.file = file;
        this.users = new AtomicInteger(file == null ? CLOSED : 1);
    }

    /** Wraps an existing file, which the first {@link #retain} opens. */
    static SegmentFile of(Path path, SegmentFileCache files) {
        return new SegmentFile(path, files, null);
    }

    /** Opens a file for the writer, with one reference. */
    static SegmentFile create(Path path, SegmentFileCache files) throws IOException {
        return new SegmentFile(path, files, open(path));
    }

    private static DiskFile open(Path path) throws IOException {
        return DiskFile.open(path, READ, WRITE);
    }

    /**
     * Adds a reference. The caller may then read, and must {@link #release} the file.
     *
     * @throws SegmentGone if the segment was deleted or its log closed
     * @throws IOException if the file cannot be opened
     */
    void retain() throws IOException {
        while (true) { // repeats only if another thread has changed the count meanwhile
            int now = users.get();
            if (now >= 0 ? users.compareAndSet(now, now + 1) : now == CLOSED && reopen()) {
                if (!usedLately) {
                    usedLately = true;
                }
                return;
            }
            if (now < CLOSED) {
                throw new SegmentGone(path);
            }
        }
    }

    /** Opens the file with one reference; returns false if it is no longer closed. */
    private boolean reopen() throws IOException {
        synchronized (this) {
            if (users.get() != CLOSED) {
                return false;
            }
            file = open(path);
            users.set(1);
        }
        files.opened(this);
        return true;
    }

    /** Removes a reference. */
    void release() {
        if (users.decrementAndGet() == ENDED) {
            closeFile();
        }
    }

    /**
     * Closes the file unless it is in use or was used since the last call; returns whether it is closed or about to be.
     */
    synchronized boolean closeIfIdle() {
        if (users.get() < 0) {
            return true;
        }
        if (usedLately) {
            usedLately = false;
            return false;
        }
        if (!users.compareAndSet(0, CLOSED)) {
            return false;
        }
        closeFile();
        return true;
    }

    /** Prevents new references. The file closes when the last one is released. */
    void end() {
        synchronized (this) {
            int now = users.get();
            if (now < CLOSED) {
                return;
            }
            if (now == CLOSED) {
                users.set(ENDED);
            } else if (users.getAndAdd(ENDED) == 0) {
                closeFile();
            }
        }
        files.forget(this);
    }

    /** By now the written bytes are durable or no longer needed, so a failed close loses nothing. */
    private synchronized void closeFile() {
        close(file);
        close(sender);
        file = null;
        sender = null;
    }

    private void close(@Nullable Closeable opened) {
        if (opened != null) {
            try {
                opened.close();
            } catch (IOException failure) {
                log.warn("a segment's file was not closed cleanly file={}", path, failure);
            }
        }
    }

    /**
     * Adds the writer's reference. The file stays open, outside the limit of {@link SegmentFileCache}, until
     * {@link #written}.
     */
    void retainToWrite() throws IOException {
        retain();
        files.forget(this);
    }

    /** Removes the writer's reference; the file is full and durable. */
    void written() {
        files.opened(this);
        release();
    }

    /** As {@link DiskFile#read}; requires a reference. */
    void read(ByteBuffer target, long position) throws IOException {
        opened().read(target, position);
    }

    /**
     * Transfers bytes without copying, as {@link FileChannel#transferTo} does; requires a reference.
     *
     * @return the bytes that the target accepted, 0 if it accepts none now
     * @throws EOFException if the file ends before {@code position + count}
     */
    long transferTo(WritableByteChannel target, long position, long count) throws IOException {
        FileChannel from = sender();
        long taken = from.transferTo(position, count, target);
        if (taken == 0 && from.size() < position + count) { // otherwise the caller would wait for the target forever
            throw new EOFException(path + " ends before byte " + (position + count));
        }
        return taken;
    }

    /**
     * Loads a range into the page cache without copying it; requires a reference. A later transfer then does not wait
     * for the disk, and a disk failure surfaces here. An interrupt does not make it fail.
     */
    void load(long position, long count) throws IOException {
        boolean interrupted = false;
        for (long at = position; at < position + count; ) {
            try (FileChannel nowhere = FileChannel.open(NOWHERE, WRITE)) {
                at += transferTo(nowhere, at, position + count - at);
            } catch (ClosedChannelException closed) { // by an interrupt of any thread that used the channel
                interrupted |= Thread.interrupted();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The path stays valid until new references are prevented: only then is the file deleted or its directory replaced.
     */
    private synchronized FileChannel sender() throws IOException {
        FileChannel opened = sender;
        if (opened == null || !opened.isOpen()) { // a thread that is interrupted closes it
            if (users.get() < CLOSED) {
                throw new SegmentGone(path);
            }
            opened = FileChannel.open(path, READ);
            sender = opened;
        }
        return opened;
    }

    /** As {@link DiskFile#write}; for the writer. */
    void write(ByteBuffer source, long position) throws IOException {
        opened().write(source, position);
    }

    long size() throws IOException {
        return opened().size();
    }

    void truncate(long size) throws IOException {
        opened().truncate(size);
    }

    /** As {@link DiskFile#force}; for the writer. */
    void force() throws IOException {
        opened().force();
    }

    private DiskFile opened() {
        DiskFile opened = file;
        if (opened == null) {
            throw new IllegalStateException(path + " has no user");
        }
        return opened;
    }
}
