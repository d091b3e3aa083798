package io.flotilla.broker.kafka.data;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.TransactionMarker;
import io.flotilla.raftlog.segment.BatchSlice;
import io.flotilla.raftlog.segment.LogSlice;
import java.nio.ByteBuffer;

/**
 * Replaces batches without records in a fetch response that has nothing else. A mirror topic ends in such a batch where its source
 * ends in a transaction marker. Some of Kafka's clients get past it only through a record, and all of them skip markers.
 */
final class GapMarkers {
    /** No producer has this id, so the marker ends no transaction. */
    private static final TransactionMarker MARKER = new TransactionMarker(Long.MAX_VALUE, (short) 0, true, 0);

    private GapMarkers() {}

    /** Returns whether a slice has batches, and none of them has a record. */
    static boolean isGap(LogSlice slice) {
        ByteBuffer bytes = slice.bytes().orElse(null);
        if (bytes == null || !bytes.hasRemaining() || bytes.remaining() % RecordBatch.HEADER_BYTES != 0) {
            return false;
        }
        for (RecordBatch batch : RecordBatch.in(bytes)) {
            if (batch.recordCount() > 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns a marker at the last offset of such a slice. */
    static LogSlice markerFor(LogSlice gap) {
        ByteBuffer bytes = gap.bytes().orElseThrow();
        RecordBatch last = RecordBatch.at(bytes, bytes.limit() - RecordBatch.HEADER_BYTES);
        RecordBatch marker = MARKER.toBatch(RecordBatch.NO_TIMESTAMP);
        ByteBuffer placed =
                ByteBuffer.allocate(marker.sizeInBytes()).put(marker.buffer()).flip();
        RecordBatch.place(placed, 0, last.lastOffset(), last.partitionLeaderEpoch());
        return LogSlice.of(new BatchSlice(placed, gap.nextOffset()));
    }
}
