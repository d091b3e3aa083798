package io.flotilla.broker.kafka.data;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.TransactionMarker;
import io.flotilla.raftlog.segment.BatchSlice;
import io.flotilla.raftlog.segment.LogSlice;
import java.nio.ByteBuffer;

/**
 * Keeps batches without records out of fetch responses, because several of Kafka's clients fail on them. Compaction leaves such
 * batches, and a mirror topic has them where its source has transaction markers. Only slices in memory have any.
 */
final class EmptyBatches {
    /** No producer has this id, so the marker ends no transaction. */
    private static final TransactionMarker MARKER = new TransactionMarker(Long.MAX_VALUE, (short) 0, true, 0);

    private static final int LENGTH_AT = 8;
    private static final int LENGTH_END = LENGTH_AT + Integer.BYTES;

    private EmptyBatches() {}

    /**
     * Returns the slice itself, or a copy without its empty batches.
     *
     * @param withMarker whether a marker takes their place if there is nothing else, so that the consumer reaches the log's end
     */
    static LogSlice removeFrom(LogSlice slice, boolean withMarker) {
        ByteBuffer bytes = slice.bytes().orElse(null);
        if (bytes == null || !hasEmptyBatch(bytes)) {
            return slice;
        }
        ByteBuffer kept = ByteBuffer.allocate(bytes.remaining());
        for (RecordBatch batch : RecordBatch.in(bytes)) {
            if (batch.sizeInBytes() > RecordBatch.HEADER_BYTES) {
                kept.put(batch.buffer());
            }
        }
        return LogSlice.of(new BatchSlice(
                kept.position() == 0 && withMarker ? markerAtEndOf(bytes) : kept.flip(), slice.nextOffset()));
    }

    /** Every small fetch passes here, so it reads only the lengths. */
    private static boolean hasEmptyBatch(ByteBuffer bytes) {
        int size;
        for (int position = bytes.position(); position < bytes.limit(); position += size) {
            size = LENGTH_END + bytes.getInt(position + LENGTH_AT);
            if (size == RecordBatch.HEADER_BYTES) {
                return true;
            }
        }
        return false;
    }

    private static ByteBuffer markerAtEndOf(ByteBuffer emptyBatches) {
        RecordBatch last = RecordBatch.at(emptyBatches, emptyBatches.limit() - RecordBatch.HEADER_BYTES);
        RecordBatch marker = MARKER.toBatch(RecordBatch.NO_TIMESTAMP);
        ByteBuffer placed =
                ByteBuffer.allocate(marker.sizeInBytes()).put(marker.buffer()).flip();
        RecordBatch.place(placed, 0, last.lastOffset(), last.partitionLeaderEpoch());
        return placed;
    }
}
