package io.flotilla.raftlog.segment;

import static java.nio.file.StandardOpenOption.READ;

import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/** Verifies every byte of a segment file, which need not belong to an open log. */
public final class SegmentVerifier {
    private static final int WINDOW_BYTES = 256 << 10;

    private final Path path;
    private final DiskFile file;
    private final int bytes;
    private final Throttle throttle;
    private final CRC32C crc = new CRC32C();
    private ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
    private int readBytes;

    /** Called before each read with its size. It may block, or throw to end the check. */
    @FunctionalInterface
    public interface Throttle {
        void await(int bytes) throws IOException;
    }

    /** Receives each verified batch. The batch is valid only during the call. */
    @FunctionalInterface
    public interface Visitor {
        void visit(RecordBatch batch) throws IOException;
    }

    private SegmentVerifier(Path path, DiskFile file, int bytes, Throttle throttle) {
        this.path = path;
        this.file = file;
        this.bytes = bytes;
        this.throttle = throttle;
    }

    /**
     * The result of verifying a prefix of a segment.
     *
     * @param crc the CRC-32C of the prefix
     * @param endOffset the offset after its last record
     */
    public record Checked(int crc, long endOffset) {}

    /** The name of the file of a segment. */
    public static String nameOf(long baseOffset) {
        return Segment.nameOf(baseOffset);
    }

    /** The base offset in a segment's file name; empty for other files. */
    public static OptionalLong baseOffsetOf(Path file) {
        return Segment.baseOffsetOf(file);
    }

    /**
     * Verifies that a file's first bytes are whole batches with correct CRC-32Cs and contiguous offsets.
     *
     * @throws IOException if they are not, or the file is shorter
     */
    public static Checked check(Path path, long baseOffset, int bytes) throws IOException {
        return check(path, baseOffset, bytes, unpaced -> {}, batch -> {});
    }

    /** {@link #check(Path, long, int)} with a throttle and a visitor of the batches. */
    public static Checked check(Path path, long baseOffset, int bytes, Throttle throttle, Visitor visitor)
            throws IOException {
        try (DiskFile file = DiskFile.open(path, READ)) {
            return new SegmentVerifier(path, file, bytes, throttle).batchesFrom(baseOffset, visitor);
        }
    }

    /** CRC-32C of a file's first bytes, whatever they are. */
    public static int crcOf(Path path, int bytes) throws IOException {
        return crcOf(path, 0, bytes);
    }

    /** CRC-32C of a file's bytes from a position up to a size. */
    public static int crcOf(Path path, int from, int bytes) throws IOException {
        try (DiskFile file = DiskFile.open(path, READ)) {
            SegmentVerifier check = new SegmentVerifier(path, file, bytes, unpaced -> {});
            check.readBytes = from;
            while (check.readBytes < bytes) {
                check.window.position(check.window.limit());
                check.fill(1);
                check.crc.update(check.window.duplicate());
            }
            return (int) check.crc.getValue();
        }
    }

    private Checked batchesFrom(long baseOffset, Visitor visitor) throws IOException {
        long expected = baseOffset;
        for (int at = 0; at < bytes; ) {
            RecordBatch batch = next(at);
            if (batch.baseOffset() != expected || batch.lastOffsetDelta() < 0) {
                throw corrupt("batch at byte " + at + " holds offsets " + batch.baseOffset() + " to "
                        + batch.lastOffset() + ", expected " + expected + " first");
            }
            visitor.visit(batch);
            expected = batch.lastOffset() + 1;
            at += batch.sizeInBytes();
        }
        return new Checked((int) crc.getValue(), expected);
    }

    private RecordBatch next(int at) throws IOException {
        fill(Math.min(RecordBatch.HEADER_BYTES, bytes - at));
        try {
            int sizeAt = window.position() + StoredBatch.LENGTH_AT;
            if (window.remaining() >= RecordBatch.HEADER_BYTES) {
                int size = StoredBatch.LEADER_EPOCH_AT + window.getInt(sizeAt);
                if (size > RecordBatch.HEADER_BYTES && size <= bytes - at) {
                    fill(size);
                }
            }
            RecordBatch batch = RecordBatch.at(window, window.position());
            batch.checkCrc();
            crc.update(window.slice(window.position(), batch.sizeInBytes()));
            window.position(window.position() + batch.sizeInBytes());
            return batch;
        } catch (LogException noBatch) {
            throw new CorruptLog(
                    "segment " + path + " is corrupt at byte " + at + ": " + noBatch.getMessage(), noBatch);
        }
    }

    /** Reads until the window holds at least {@code count} unprocessed bytes. */
    private void fill(int count) throws IOException {
        if (window.remaining() >= count) {
            return;
        }
        ByteBuffer refilled = window.capacity() >= count
                ? window.compact()
                : ByteBuffer.allocate(count).put(window);
        refilled.limit(Math.min(refilled.capacity(), refilled.position() + bytes - readBytes));
        int from = refilled.position();
        throttle.await(refilled.remaining());
        file.read(refilled, readBytes);
        readBytes += refilled.position() - from;
        window = refilled.flip();
    }

    private IOException corrupt(String finding) {
        return new CorruptLog("segment " + path + " is corrupt: " + finding);
    }
}
