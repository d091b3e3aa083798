package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.partition.TestBatches;
import io.flotilla.raftlog.partition.ValidBatch;

/** Validated {@link TestBatches}, as a partition accepts them. */
final class ValidBatches {
    private ValidBatches() {}

    static ValidBatch of(long timestampMillis, String... values) {
        return numbered(-1, (short) -1, -1, timestampMillis, values);
    }

    static ValidBatch numbered(long producerId, short epoch, int baseSequence, long timestampMillis, String... values) {
        return ValidBatch.check(
                TestBatches.numbered(producerId, epoch, baseSequence, timestampMillis, values), 1 << 20, false);
    }
}
