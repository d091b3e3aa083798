package io.flotilla.raftlog.partition.export;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.TransactionMarker;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Learns in one pass over a log how its transactions end, for a second pass over the same batches. Each takes two bits. */
final class TransactionOutcomes {
    enum Outcome {
        COMMITTED,
        ABORTED,
        OPEN
    }

    private final BitSet ended = new BitSet();
    private final BitSet committed = new BitSet();
    /** The number of each producer's open transaction, counted in the order of their first batches. */
    private final Map<Long, Integer> open = new HashMap<>();

    private int count;

    /** Takes the next batch, and returns what is known of its transaction. A batch without one is committed. */
    Outcome next(RecordBatch batch) {
        if (!batch.isTransactional()) {
            return Outcome.COMMITTED;
        }
        int number = open.computeIfAbsent(batch.producerId(), producer -> count++);
        if (batch.isControl()) {
            open.remove(batch.producerId());
            ended.set(number);
            committed.set(number, TransactionMarker.of(batch).commit());
        }
        return committed.get(number) ? Outcome.COMMITTED : ended.get(number) ? Outcome.ABORTED : Outcome.OPEN;
    }

    void rewind() {
        open.clear();
        count = 0;
    }
}
