package io.flotilla.raftlog.segment;

import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;

/**
 * Reads a log batch by batch and verifies each CRC, for callers that act on the content. It can also read before the
 * log start offset, as far as the files still exist.
 *
 * <p>Threading: confined to one thread.
 */
public final class VerifyingBatchReader {
    private static final int READ_BYTES = 256 << 10;

    private final SegmentedLog log;
    private Iterator<RecordBatch> ahead = Collections.emptyIterator();
    private long nextOffset = -1;

    public VerifyingBatchReader(SegmentedLog log) {
        this.log = log;
    }

    /**
     * Returns the batch that holds an offset. Sequential access is cheap.
     *
     * @throws OffsetOutOfRange if no file has the offset
     */
    public RecordBatch at(long offset) throws IOException {
        if (offset != nextOffset || !ahead.hasNext()) {
            ahead = RecordBatch.in(log.readFromFirstSegment(offset, READ_BYTES).bytes())
                    .iterator();
        }
        try {
            RecordBatch batch = ahead.next();
            batch.checkCrc();
            nextOffset = batch.lastOffset() + 1;
            return batch;
        } catch (Refused corrupt) {
            throw new CorruptLog("the batch with offset " + offset + " is corrupt: " + corrupt.getMessage(), corrupt);
        }
    }
}
