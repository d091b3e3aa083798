package io.flotilla.raftlog.compaction;

import io.flotilla.protocol.record.BatchRewriter;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.SparseBatchBuilder;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Passes batches on and covers the offsets of those that lost all their records, by extending the batch before them. A batch with
 * records never reaches past the end of its leader epoch, which Kafka's consumers would take for a truncated log. There, and at the
 * start, an empty batch covers the gap; it is smaller than any batch that it replaces.
 */
final class OffsetGapFiller {
    private final Compactor.Sink sink;

    /** This batch is held back until its last offset is known. */
    private @Nullable RecordBatch held;

    private long lastOffset;

    OffsetGapFiller(Compactor.Sink sink) {
        this.sink = sink;
    }

    void add(RecordBatch batch) throws IOException {
        flush();
        held = batch;
        lastOffset = batch.lastOffset();
    }

    /** Covers the offsets of a batch that has lost all its records. */
    void skip(long gapBaseOffset, long gapLastOffset, int leaderEpoch) throws IOException {
        if (held != null && gapLastOffset - held.baseOffset() < Integer.MAX_VALUE) {
            if (held.partitionLeaderEpoch() == leaderEpoch) {
                lastOffset = gapLastOffset;
                return;
            }
            if (held.recordCount() == 0) {
                held = empty(held.baseOffset(), gapLastOffset, leaderEpoch);
                lastOffset = gapLastOffset;
                return;
            }
        }
        add(empty(gapBaseOffset, gapLastOffset, leaderEpoch));
    }

    private static RecordBatch empty(long baseOffset, long lastOffset, int leaderEpoch) {
        return new SparseBatchBuilder(baseOffset, RecordBatch.HEADER_BYTES).build(lastOffset, leaderEpoch);
    }

    void flush() throws IOException {
        if (held != null) {
            sink.add(held.lastOffset() == lastOffset ? held : BatchRewriter.extend(held, lastOffset));
            held = null;
        }
    }
}
