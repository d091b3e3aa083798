package io.flotilla.protocol.record;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Removes records from a stored batch. The result keeps the timestamps and their type, and the base offset unless the beginning is
 * cut off, so no record takes more bytes than before. It has no producer id, and a new CRC. Its bytes depend on the
 * compression libraries.
 */
public final class BatchRewriter {
    private final RecordBatch source;
    private final IntPredicate isKept;
    private final int bytesMax;
    private final List<RecordBatch> results = new ArrayList<>();

    /** The position in the source of the record that is read next. */
    private int index;

    private BatchRewriter(RecordBatch source, IntPredicate isKept, int bytesMax) {
        this.source = source;
        this.isKept = isKept;
        this.bytesMax = Math.max(bytesMax, source.sizeInBytes());
    }

    /**
     * Returns the records that stay, in batches that cover every offset from {@code fromOffset} to the source's last one. That is
     * one batch, unless it would be larger than both the source and {@code bytesMax}. A single record is never split.
     *
     * @param isKept tells whether a record stays, by its position in the batch, counted from 0
     */
    public static List<RecordBatch> filter(RecordBatch source, long fromOffset, IntPredicate isKept, int bytesMax)
            throws IOException {
        BatchRewriter rewriter = new BatchRewriter(source, isKept, bytesMax);
        rewriter.rewrite(fromOffset, source.lastOffset());
        return List.copyOf(rewriter.results);
    }

    /** Halves the range of offsets until its records fit, which ends after 31 levels at most. */
    private void rewrite(long baseOffset, long lastOffset) throws IOException {
        RecordBatch batch =
                Recompressor.compress(uncompressed(baseOffset, lastOffset), source.compression(), source.sizeInBytes());
        if (batch.sizeInBytes() <= bytesMax || batch.recordCount() == 1) {
            results.add(batch);
            return;
        }
        long middle = baseOffset + (lastOffset - baseOffset) / 2;
        rewrite(baseOffset, middle);
        rewrite(middle + 1, lastOffset);
    }

    private RecordBatch uncompressed(long baseOffset, long lastOffset) throws IOException {
        int inflatedBytesMax = source.compression() == Compression.NONE
                ? source.sizeInBytes()
                : RecordBatch.HEADER_BYTES + BatchValidator.INFLATED_BYTES_MAX;
        long baseTimestamp = source.isLogAppendTime() ? source.maxTimestamp() : source.baseTimestamp();
        SparseBatchBuilder builder = new SparseBatchBuilder(baseOffset, baseTimestamp, inflatedBytesMax);
        index = 0;
        StoredRecord.forEachIn(source, record -> {
            boolean stays = isKept.test(index++) && record.offset() >= baseOffset && record.offset() <= lastOffset;
            if (stays && !builder.tryAppend(record)) {
                throw new IllegalStateException("record " + record.offset() + " does not fit a copy of " + source);
            }
        });
        RecordBatch rest = builder.build(lastOffset, source.partitionLeaderEpoch());
        return source.isLogAppendTime() ? rest.withLogAppendTime(source.maxTimestamp()) : rest;
    }

    /** Returns a copy that also covers the offsets up to {@code lastOffset}, which have no records. It is not decompressed. */
    public static RecordBatch extend(RecordBatch batch, long lastOffset) {
        ByteBuffer copy = ByteBuffer.allocate(batch.sizeInBytes()).put(batch.buffer());
        copy.flip()
                .putInt(RecordBatch.LAST_OFFSET_DELTA_AT, Math.toIntExact(lastOffset - batch.baseOffset()))
                .putLong(RecordBatch.PRODUCER_ID_AT, RecordBatch.NO_PRODUCER)
                .putShort(RecordBatch.PRODUCER_EPOCH_AT, (short) RecordBatch.NO_PRODUCER)
                .putInt(RecordBatch.BASE_SEQUENCE_AT, RecordBatch.NO_PRODUCER)
                .putInt(RecordBatch.CRC_AT, RecordBatch.crcOf(copy));
        return RecordBatch.at(copy, 0);
    }
}
