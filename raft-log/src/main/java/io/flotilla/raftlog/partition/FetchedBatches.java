package io.flotilla.raftlog.partition;

import java.nio.ByteBuffer;

/**
 * Whole committed record batches, back to back as they are stored.
 *
 * @param batches owned by the caller; empty at the high watermark
 * @param nextOffset the offset after the last record in {@code batches}, or the requested offset if there are none
 * @param highWatermark at the time of the read
 * @param logStartOffset at the time of the read
 * @param lastStableOffset at the time of the read
 */
public record FetchedBatches(
        ByteBuffer batches, long nextOffset, long highWatermark, long logStartOffset, long lastStableOffset) {
    /** Creates the result for a partition without an open transaction. */
    public FetchedBatches(ByteBuffer batches, long nextOffset, long highWatermark, long logStartOffset) {
        this(batches, nextOffset, highWatermark, logStartOffset, highWatermark);
    }
}
