package io.flotilla.archive.format;

import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.segment.CorruptLog;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Whole batches whose CRC-32Cs are right and whose offsets are contiguous.
 *
 * @param firstTimestamp that of the first batch, in milliseconds since the epoch
 */
public record VerifiedBatches(
        ByteBuffer bytes, long baseOffset, long endOffset, long firstTimestamp, long maxTimestamp) {
    /** The size of a block, unless its only batch is larger. */
    public static final int BLOCK_BYTES = 4 << 20;

    /** The offset and the length of a batch, which precede the bytes that the length counts. */
    private static final int PREFIX_BYTES = 12;

    /** Fills a buffer from a file. */
    public interface Source {
        void read(ByteBuffer target, int position) throws IOException;
    }

    /**
     * Reads the block that begins at a position of a segment.
     *
     * @param end the size of the segment, which is larger than the position
     * @param buffer holds the result if it is large enough
     * @throws CorruptLog if the bytes are not batches from that offset on
     */
    public static VerifiedBatches read(Source file, int position, int end, long baseOffset, ByteBuffer buffer)
            throws IOException {
        ByteBuffer bytes = fill(file, position, Math.min(BLOCK_BYTES, end - position), buffer);
        int whole = 0;
        while (sizeAt(bytes, whole) <= bytes.limit() - whole) {
            whole += (int) sizeAt(bytes, whole);
        }
        if (whole > 0) {
            return of(bytes.slice(0, whole), baseOffset);
        }
        long size = sizeAt(bytes, 0);
        if (size > Math.min(end - position, PartitionSettings.BATCH_BYTES_LIMIT * 2)) {
            throw new CorruptLog("no batch with offset " + baseOffset + " begins at byte " + position);
        }
        return of(fill(file, position, (int) size, buffer), baseOffset);
    }

    private static ByteBuffer fill(Source file, int position, int length, ByteBuffer buffer) throws IOException {
        ByteBuffer bytes = length <= buffer.capacity() ? buffer.clear().slice(0, length) : ByteBuffer.allocate(length);
        file.read(bytes, position);
        return bytes.flip();
    }

    /** Returns a size above any buffer's if there is no plausible header. */
    private static long sizeAt(ByteBuffer bytes, int index) {
        long size = bytes.limit() - index < PREFIX_BYTES ? 0 : PREFIX_BYTES + (long) bytes.getInt(index + Long.BYTES);
        return size < RecordBatch.HEADER_BYTES ? Long.MAX_VALUE : size;
    }

    /** @throws CorruptLog if the bytes are not batches from that offset on */
    public static VerifiedBatches of(ByteBuffer bytes, long baseOffset) throws CorruptLog {
        long next = baseOffset;
        long maxTimestamp = Long.MIN_VALUE;
        try {
            for (RecordBatch batch : RecordBatch.in(bytes)) {
                batch.checkCrc();
                if (batch.baseOffset() != next || batch.lastOffsetDelta() < 0) {
                    throw new CorruptLog("a batch begins with offset " + batch.baseOffset() + " instead of " + next);
                }
                next = batch.lastOffset() + 1;
                maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
            }
            RecordBatch first = RecordBatch.at(bytes, bytes.position());
            return new VerifiedBatches(
                    bytes,
                    baseOffset,
                    next,
                    first.isLogAppendTime() ? first.maxTimestamp() : first.baseTimestamp(),
                    maxTimestamp);
        } catch (LogException corrupt) {
            throw new CorruptLog("the batch at offset " + next + " is corrupt: " + corrupt.getMessage(), corrupt);
        }
    }

    public int length() {
        return bytes.remaining();
    }

    public int crc() {
        return Crc32c.of(bytes, bytes.position(), length());
    }
}
