package io.flotilla.raftlog.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Whole batches to be forwarded unchanged, like Kafka's {@code FileRecords}. A small slice is read into memory. A large
 * one stays in its segment's file for zero-copy transfer, and keeps that file open until the slice is closed, even if
 * the segment is deleted.
 *
 * <p>The receiver of a slice closes it.
 *
 * <p>Threading: used by one thread at a time; any thread may close it, more than once.
 */
public final class LogSlice implements AutoCloseable {
    private final @Nullable ByteBuffer read;
    private final @Nullable SegmentFile file;
    private final int position;
    private final int sizeInBytes;
    private final long nextOffset;
    private final AtomicBoolean closed = new AtomicBoolean();

    private LogSlice(
            @Nullable ByteBuffer read, @Nullable SegmentFile file, int position, int sizeInBytes, long nextOffset) {
        this.read = read;
        this.file = file;
        this.position = position;
        this.sizeInBytes = sizeInBytes;
        this.nextOffset = nextOffset;
    }

    /** Returns a slice of batches in memory. */
    public static LogSlice of(BatchSlice slice) {
        return new LogSlice(slice.bytes(), null, 0, slice.bytes().remaining(), slice.nextOffset());
    }

    /** Returns a slice of a file, which takes over one reference to that file. */
    static LogSlice in(SegmentFile file, int position, int sizeInBytes, long nextOffset) {
        return new LogSlice(null, file, position, sizeInBytes, nextOffset);
    }

    public int sizeInBytes() {
        return sizeInBytes;
    }

    /** Returns the offset after the last record, or the requested offset if there is none. */
    public long nextOffset() {
        return nextOffset;
    }

    /** The batches, if they are in memory. */
    public Optional<ByteBuffer> bytes() {
        return Optional.ofNullable(read).map(ByteBuffer::duplicate);
    }

    /**
     * Transfers bytes from the file, without copying where the operating system supports it.
     *
     * @param from the first byte to transfer, relative to the start of the slice
     * @return the bytes that the target accepted, 0 if it accepts none now
     * @throws IOException if the target fails, or the file no longer has the bytes
     */
    public long transferTo(WritableByteChannel target, long from) throws IOException {
        return openFile().transferTo(target, position + from, sizeInBytes - from);
    }

    /**
     * Fills a buffer from the file.
     *
     * @param from the first byte to read, relative to the start of the slice
     * @throws IOException if the file no longer has the bytes
     */
    public void read(ByteBuffer target, long from) throws IOException {
        Objects.checkFromIndexSize(from, target.remaining(), sizeInBytes); // what follows may be uncommitted
        openFile().read(target, position + from);
    }

    private SegmentFile openFile() {
        if (file == null || closed.get()) {
            throw new IllegalStateException(
                    "the span has no file to send from: it is closed, or its bytes are in memory");
        }
        return file;
    }

    @Override
    public void close() {
        if (file != null && !closed.getAndSet(true)) {
            file.release();
        }
    }
}
