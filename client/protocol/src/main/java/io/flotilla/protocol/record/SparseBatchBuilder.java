package io.flotilla.protocol.record;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Builds a batch whose records keep their offsets, so that some of its offsets have no record. The batch is not
 * compressed and has no producer id. Its bytes must follow from the records alone, in every release: 0.2.0 compares
 * them.
 *
 * <p>Threading: confined to one thread.
 */
public final class SparseBatchBuilder {
    private final long baseOffset;
    private final int bytesMax;
    private byte[] bytes = new byte[RecordBatch.HEADER_BYTES];
    private int size = RecordBatch.HEADER_BYTES;
    private int recordCount;
    private boolean hasBaseTimestamp;
    private long baseTimestamp = RecordBatch.NO_TIMESTAMP;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;

    /** @param bytesMax the size limit, which only the first record may exceed */
    public SparseBatchBuilder(long baseOffset, int bytesMax) {
        this.baseOffset = baseOffset;
        this.bytesMax = bytesMax;
    }

    /** Makes a builder whose timestamps are relative to the given one, not to that of its first record. */
    SparseBatchBuilder(long baseOffset, long baseTimestamp, int bytesMax) {
        this(baseOffset, bytesMax);
        this.baseTimestamp = baseTimestamp;
        this.hasBaseTimestamp = true;
    }

    /** Returns the highest offset that this batch can cover. */
    public long lastOffsetMax() {
        return baseOffset + Integer.MAX_VALUE - 1;
    }

    /** Appends a record that follows the others; returns false if it is too large or too far from them. */
    public boolean tryAppend(StoredRecord record) {
        long timestamp = record.timestampMillis();
        long timestampDelta = hasBaseTimestamp ? timestamp - baseTimestamp : 0;
        long offsetDelta = record.offset() - baseOffset;
        int bodyBytes = 1 + Varint.sizeOf(timestampDelta) + Varint.sizeOf(offsetDelta) + record.fieldBytes();
        int sizeAfter = size + Varint.sizeOf(bodyBytes) + bodyBytes;
        boolean timeOverflows = timestampDelta < 0 && timestamp > baseTimestamp;
        if (record.offset() > lastOffsetMax() || timeOverflows || (recordCount > 0 && sizeAfter > bytesMax)) {
            return false;
        }
        if (sizeAfter > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(sizeAfter, Math.min(bytesMax, 4 * bytes.length)));
        }
        size = Varint.write(bodyBytes, bytes, size) + 1; // the attributes stay 0
        size = Varint.write(timestampDelta, bytes, size);
        size = record.writeFields(bytes, Varint.write(offsetDelta, bytes, size));
        baseTimestamp = hasBaseTimestamp ? baseTimestamp : timestamp;
        hasBaseTimestamp = true;
        recordCount++;
        maxTimestamp = Math.max(maxTimestamp, timestamp);
        return true;
    }

    /**
     * Finishes the batch, which may have no record.
     *
     * @param lastOffset from that of the last record to {@link #lastOffsetMax}
     */
    public RecordBatch build(long lastOffset, int leaderEpoch) {
        ByteBuffer batch = ByteBuffer.wrap(bytes, 0, size).slice();
        RecordBatch.place(batch, 0, baseOffset, leaderEpoch);
        batch.putInt(RecordBatch.LENGTH_AT, size - RecordBatch.LENGTH_OVERHEAD_BYTES)
                .put(RecordBatch.MAGIC_AT, RecordBatch.MAGIC)
                .putInt(RecordBatch.LAST_OFFSET_DELTA_AT, Math.toIntExact(lastOffset - baseOffset))
                .putLong(RecordBatch.BASE_TIMESTAMP_AT, baseTimestamp)
                .putLong(RecordBatch.MAX_TIMESTAMP_AT, maxTimestamp)
                .putLong(RecordBatch.PRODUCER_ID_AT, RecordBatch.NO_PRODUCER)
                .putShort(RecordBatch.PRODUCER_EPOCH_AT, (short) RecordBatch.NO_PRODUCER)
                .putInt(RecordBatch.BASE_SEQUENCE_AT, RecordBatch.NO_PRODUCER)
                .putInt(RecordBatch.RECORD_COUNT_AT, recordCount)
                .putInt(RecordBatch.CRC_AT, RecordBatch.crcOf(batch));
        return RecordBatch.at(batch, 0);
    }
}
