package io.flotilla.raftlog.segment;

import io.flotilla.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The header of a batch in a segment.
 *
 * @param position its byte position in the segment
 * @param sizeInBytes including the header
 * @param firstTimestamp the timestamp of its first record, in milliseconds since the epoch, or
 *     {@link RecordBatch#NO_TIMESTAMP}
 * @param control whether it is a marker
 */
record StoredBatch(
        long baseOffset,
        long lastOffset,
        int position,
        int sizeInBytes,
        long firstTimestamp,
        long maxTimestamp,
        boolean control) {
    // Where the fields lie in a RecordBatch v2; the codec's package has the whole table.
    static final int LENGTH_AT = 8;
    static final int LEADER_EPOCH_AT = 12;
    static final int AFTER_LEADER_EPOCH = 16;

    /** The batch's own checksum covers the bytes from here on. */
    static final int ATTRIBUTES_AT = 21;

    private static final int MAGIC_AT = 16;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int BASE_TIMESTAMP_AT = 27;
    private static final int MAX_TIMESTAMP_AT = 35;

    /** If set, all records have the batch's largest timestamp. */
    private static final int LOG_APPEND_TIME_BIT = 0x08;

    private static final int CONTROL_BIT = 0x20;

    /**
     * Reads the header at an index of the buffer.
     *
     * @param position where that is in the segment
     * @throws IOException if there is no header of a batch: the segment is corrupt
     */
    static StoredBatch at(ByteBuffer buffer, int index, int position) throws IOException {
        long baseOffset = buffer.getLong(index);
        int size = LEADER_EPOCH_AT + buffer.getInt(index + LENGTH_AT);
        int lastOffsetDelta = buffer.getInt(index + LAST_OFFSET_DELTA_AT);
        byte magic = buffer.get(index + MAGIC_AT);
        if (size < RecordBatch.HEADER_BYTES || lastOffsetDelta < 0 || magic != RecordBatch.MAGIC || baseOffset < 0) {
            throw new IOException("no batch at byte " + position + ": base offset " + baseOffset + ", size " + size
                    + ", magic " + magic + ", last offset delta " + lastOffsetDelta);
        }
        long maxTimestamp = buffer.getLong(index + MAX_TIMESTAMP_AT);
        boolean oneTime = (buffer.getShort(index + ATTRIBUTES_AT) & LOG_APPEND_TIME_BIT) != 0;
        long firstTimestamp = oneTime ? maxTimestamp : buffer.getLong(index + BASE_TIMESTAMP_AT);
        return new StoredBatch(
                baseOffset,
                baseOffset + lastOffsetDelta,
                position,
                size,
                firstTimestamp,
                maxTimestamp,
                (buffer.getShort(index + ATTRIBUTES_AT) & CONTROL_BIT) != 0);
    }

    /** Fills a buffer with the first bytes of a batch as they are stored, with its offset and leader epoch. */
    static ByteBuffer placedHeader(ByteBuffer header, ByteBuffer batch, long baseOffset, int leaderEpoch) {
        return header.clear()
                .putLong(baseOffset)
                .putInt(batch.getInt(LENGTH_AT))
                .putInt(leaderEpoch)
                .flip();
    }

    /** Returns whether it has offsets, but no records. */
    boolean isEmpty() {
        return sizeInBytes == RecordBatch.HEADER_BYTES;
    }

    long nextOffset() {
        return lastOffset + 1;
    }

    int end() {
        return position + sizeInBytes;
    }
}
