package io.flotilla.raftlog.compaction;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.SparseBatchBuilder;
import io.flotilla.protocol.record.StoredRecord;
import java.io.IOException;

/**
 * Packs the retained records into batches that cover every offset, in the format of 0.2.0. It is used below feature
 * level 5. A batch holds records of one leader epoch and never extends past the end of that epoch, which Kafka's
 * consumers would treat as log truncation.
 */
final class LegacyBatchPacker {
    /** This size is part of the stored format. */
    private static final int BATCH_BYTES_MAX = 32 << 10;

    private final Compactor.Sink sink;
    private SparseBatchBuilder open;
    private long base;

    /** The open batch has no record from this offset on. */
    private long end;

    private int epoch;

    LegacyBatchPacker(long from, Compactor.Sink sink) {
        this.sink = sink;
        this.open = new SparseBatchBuilder(from, BATCH_BYTES_MAX);
        this.base = from;
        this.end = from;
    }

    void add(StoredRecord record, int leaderEpoch) throws IOException {
        enter(leaderEpoch);
        while (!open.tryAppend(record)) {
            emit(open.build(end > base ? end - 1 : open.lastOffsetMax(), epoch));
        }
        end = record.offset() + 1;
    }

    void addWhole(RecordBatch batch) throws IOException {
        fillUpTo(batch.baseOffset(), batch.partitionLeaderEpoch());
        emit(batch);
    }

    /** Ends the batches before an offset, with an empty batch if necessary. */
    void fillUpTo(long offset, int leaderEpoch) throws IOException {
        enter(leaderEpoch);
        while (base < offset) {
            emit(open.build(Math.min(offset - 1, open.lastOffsetMax()), epoch));
        }
    }

    private void enter(int leaderEpoch) throws IOException {
        if (leaderEpoch != epoch && end > base) {
            emit(open.build(end - 1, epoch));
        }
        epoch = leaderEpoch;
    }

    private void emit(RecordBatch batch) throws IOException {
        sink.add(batch);
        base = batch.lastOffset() + 1;
        end = base;
        open = new SparseBatchBuilder(base, BATCH_BYTES_MAX);
    }
}
