package io.flotilla.raftlog.segment;

import java.io.IOException;
import java.util.Arrays;

/**
 * An in-memory sparse index of a segment that compaction wrote. It is filled on demand and discarded with the segment,
 * so no stored index has to change atomically with the files.
 *
 * <p>Threading: thread-safe.
 */
final class SparseOffsetIndex {
    /** At this interval the index takes 48 KiB of heap per GiB searched. */
    private static final int INTERVAL_BYTES = 256 << 10;

    private long[] offsets = new long[1];
    private int[] positions = new int[1];
    private int count = 1;

    /**
     * Returns the position of a batch at or shortly before the offset. The caller must have retained the segment's
     * file.
     */
    synchronized int atOrBefore(Segment segment, long offset) throws IOException {
        if (offsets[count - 1] < offset) {
            BatchCursor batches = new BatchCursor(segment, positions[count - 1], segment.writtenBytes());
            for (StoredBatch batch = batches.next();
                    batch != null && batch.baseOffset() <= offset;
                    batch = batches.next()) {
                if (batch.position() - positions[count - 1] >= INTERVAL_BYTES) {
                    add(batch);
                }
            }
        }
        int found = Arrays.binarySearch(offsets, 0, count, offset);
        return positions[found >= 0 ? found : -found - 2];
    }

    private void add(StoredBatch batch) {
        if (count == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * count);
            positions = Arrays.copyOf(positions, 2 * count);
        }
        offsets[count] = batch.baseOffset();
        positions[count++] = batch.position();
    }
}
