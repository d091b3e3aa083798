package io.flotilla.raftlog.segment;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.io.EvictionQueue;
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
 * {@link #release}, so a reader can finish even if the segment is deleted. Otherwise the {@link SegmentFileCache} may
 * close it. Written bytes are synced before that, because the kernel may forget a failed write of a closed file.
 *
 * <p>Threading: thread-safe; callers must order writes to the same bytes. Only opening and ending the file take a lock.
 */
final class SegmentFile implements EvictionQueue.Descriptor {
    private static final Logger log = LoggerFactory.getLogger(SegmentFile.class);

    private static final Path NOWHERE = Path.of("/dev/null");

    /** The count of a file that has no references and is not open. */
    private static final int CLOSED = -1;

    /** Added to the count when the segment is gone. The count is then negative, which prevents new references. */
    private static final int ENDED = Integer.MIN_VALUE;

    private final Path path;
    private final SegmentFileCache files;
    private final AtomicInteger users = new AtomicInteger(CLOSED);
    private final EvictionQueue.Descriptor senderDescriptor = this::closeSenderIfIdle;

    /** Set while the file is open. It changes under the lock, and never while there are references. */
    private @Nullable DiskFile file;

    /** Opened by the first {@link #transferTo}, which {@link DiskFile} does not support; closed with the file. */
    @GuardedBy("this")
    private @Nullable FileChannel sender;

    /** Whether it was retained since the last call of {@link #closeIfIdle}. */
    private volatile boolean usedLately;

    /** The queue that has this file while it is open. */
    private volatile EvictionQueue queue;

    /** Whether a write has ended since the last sync began. */
    private volatile boolean unsynced;

    private volatile @Nullable IOException failedSync;

    private SegmentFile(Path path, SegmentFileCache files) {
        this.path = path;
        this.files = files;
        this.queue = files.reading();
    }

    /** Wraps an existing file, which the first {@link #retain} opens. */
    static SegmentFile of(Path path, SegmentFileCache files) {
        return new SegmentFile(path, files);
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
            file = DiskFile.open(path, READ, WRITE);
            users.set(1);
        }
        queue.add(this);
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
    @Override
    public synchronized boolean closeIfIdle() {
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
        if (unsynced) {
            try {
                sync();
            } catch (IOException failure) {
                log.error("the replica stops at its next write or checkpoint: {}", failure.getMessage());
            }
        }
        closeFile();
        return true;
    }

    private synchronized boolean closeSenderIfIdle() {
        if (users.compareAndSet(0, CLOSED)) { // makes new users wait for the lock
            close(sender);
            sender = null;
            users.set(0);
        }
        return sender == null;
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
        queue.remove(this);
        files.reading().remove(senderDescriptor);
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

    /** Makes the file count toward the limit for active segments. */
    void beginWriting() {
        moveTo(files.writing());
    }

    /** Makes the file count toward the limit for full segments. */
    void endWriting() {
        moveTo(files.reading());
    }

    private void moveTo(EvictionQueue other) {
        EvictionQueue former = queue;
        queue = other;
        former.remove(this);
        if (isOpen()) {
            other.add(this);
        }
    }

    private synchronized boolean isOpen() {
        return file != null;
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
    private FileChannel sender() throws IOException {
        FileChannel opened;
        synchronized (this) {
            if (sender != null && sender.isOpen()) { // a thread that is interrupted closes it
                return sender;
            }
            if (users.get() < CLOSED) {
                throw new SegmentGone(path);
            }
            opened = FileChannel.open(path, READ);
            sender = opened;
        }
        files.reading().add(senderDescriptor);
        return opened;
    }

    /** As {@link DiskFile#write}. */
    void write(ByteBuffer source, long position) throws IOException {
        requireNoFailedSync();
        retain();
        try {
            opened().write(source, position);
        } finally {
            unsynced = true;
            release();
        }
    }

    /** Truncates the file to {@code size} and syncs it, if it is larger. */
    void shrinkTo(long size) throws IOException {
        retain();
        try {
            if (opened().size() > size) {
                opened().truncate(size);
                force();
            }
        } finally {
            release();
        }
    }

    /** As {@link DiskFile#force}. A failure stays final even if the file is closed and opened again. */
    void force() throws IOException {
        retain();
        try {
            sync();
        } finally {
            release();
        }
    }

    private void sync() throws IOException {
        requireNoFailedSync();
        unsynced = false;
        try {
            opened().force();
        } catch (IOException failure) {
            failedSync = failure;
            throw failure;
        }
    }

    private void requireNoFailedSync() throws IOException {
        IOException failure = failedSync;
        if (failure != null) {
            throw new IOException(path + " is not written or synced again: " + failure.getMessage(), failure);
        }
    }

    private DiskFile opened() {
        DiskFile opened = file;
        if (opened == null) {
            throw new IllegalStateException(path + " has no user");
        }
        return opened;
    }
}
