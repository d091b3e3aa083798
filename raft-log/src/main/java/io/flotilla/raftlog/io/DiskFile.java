package io.flotilla.raftlog.io;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * An open file with positional reads and writes, or an open directory. Every fsync of the project happens here.
 * Reads, writes and syncs are registered in {@link DiskOperations}.
 *
 * <p>A failed sync is final. The kernel may have dropped the pages that it could not write; it reports that once, and a
 * second sync succeeds.
 *
 * <p>Interrupts have no effect. Java closes a {@code FileChannel}, for all its users, when a thread that uses it is
 * interrupted, and reports that instead of a failed sync. It does not close an asynchronous channel, whose operations
 * run on the calling thread here.
 *
 * <p>Threading: thread-safe; callers must order writes to the same bytes, and must not use a file that is being closed.
 */
public final class DiskFile implements Closeable {
    private final Path path;
    private final AsynchronousFileChannel channel;
    private final DiskOperations operations;
    private final AtomicLong unsyncedBytes = new AtomicLong();
    private volatile @Nullable IOException failedSync;

    private DiskFile(Path path, AsynchronousFileChannel channel) {
        this.path = path;
        this.channel = channel;
        this.operations = DiskOperations.of(path);
    }

    /** Opens a file as {@code FileChannel.open} does, or a directory for reading. The caller closes it. */
    public static DiskFile open(Path path, OpenOption... options) throws IOException {
        return new DiskFile(path, AsynchronousFileChannel.open(path, Set.of(options), DirectExecutorService.INSTANCE));
    }

    /**
     * Fills the buffer from its position to its limit with the bytes at {@code position}.
     *
     * @throws EOFException if the file ends before
     */
    public void read(ByteBuffer target, long position) throws IOException {
        long end = position + target.remaining();
        readUpTo(target, position);
        if (target.hasRemaining()) {
            throw new EOFException(path + " ends before byte " + end);
        }
    }

    /** As {@link #read}, but only as far as the file goes. */
    public void readUpTo(ByteBuffer target, long position) throws IOException {
        DiskOperations.Operation read = operations.begin("a read of", path, 0);
        try {
            for (long at = position; target.hasRemaining(); ) {
                int count = done(channel.read(target, at));
                if (count < 0) {
                    return;
                }
                at += count;
            }
        } finally {
            read.end();
        }
    }

    /** Writes the buffer from its position to its limit, which afterwards is its position too. */
    public void write(ByteBuffer source, long position) throws IOException {
        unsyncedBytes.addAndGet(source.remaining());
        DiskOperations.Operation write = operations.begin("a write to", path, 0);
        try {
            for (long at = position; source.hasRemaining(); ) {
                at += done(channel.write(source, at));
            }
        } finally {
            write.end();
        }
    }

    /** Returns the result of a completed operation. */
    private static int done(Future<Integer> operation) throws IOException {
        try {
            return operation.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IOException(failed.getCause());
        } catch (InterruptedException impossible) { // nothing was waited for
            throw new AssertionError("an operation in the calling thread had not ended", impossible);
        }
    }

    public long size() throws IOException {
        return channel.size();
    }

    /** Truncates the file to {@code size}. */
    public void truncate(long size) throws IOException {
        channel.truncate(size);
    }

    /**
     * Makes the content and size of a file, or the entries of a directory, durable (fsync).
     *
     * @throws IOException if this or an earlier sync failed; writes since the last successful sync may be lost, even if
     *     they can still be read
     */
    public void force() throws IOException {
        sync(true);
    }

    /**
     * Like {@link #force}, but without the file's timestamps (fdatasync), which saves a write if only existing bytes
     * were overwritten.
     */
    public void forceContent() throws IOException {
        sync(false);
    }

    private void sync(boolean withTimes) throws IOException {
        IOException before = failedSync;
        if (before != null) {
            throw new IOException(path + " is not synced again: " + before.getMessage(), before);
        }
        DiskOperations.Operation sync = operations.begin("a sync of", path, unsyncedBytes.getAndSet(0));
        try {
            channel.force(withTimes);
        } catch (IOException failure) {
            failedSync = failure;
            throw new IOException(
                    "cannot sync " + path + ", so the last writes may be lost; check its disk: " + failure.getMessage(),
                    failure);
        } finally {
            sync.end();
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
