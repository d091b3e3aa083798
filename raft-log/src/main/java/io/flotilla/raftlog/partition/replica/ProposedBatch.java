package io.flotilla.raftlog.partition.replica;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.AppendResult;
import io.flotilla.raftlog.partition.ValidBatch;
import io.flotilla.raftlog.partition.entry.AppendEntry;
import io.flotilla.raftlog.partition.rules.BatchInfo;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Optional;

/**
 * A batch on its way into a Raft entry.
 *
 * @param bytes exactly the batch, from position 0
 * @param anySequence see {@link ValidBatch#atAnySequence}
 * @param logAppendClock see {@link ValidBatch#withLogAppendTime}
 * @param transaction see {@link ValidBatch#inTransaction}
 * @param expectedEndOffset see {@link ValidBatch#expectedEndOffset}
 */
record ProposedBatch(
        ByteBuffer bytes,
        boolean anySequence,
        Optional<InstantSource> logAppendClock,
        long transaction,
        long expectedEndOffset) {
    static ProposedBatch of(ValidBatch valid) {
        return new ProposedBatch(
                valid.batch().buffer(),
                valid.anySequence(),
                valid.logAppendClock(),
                valid.transaction(),
                valid.expectedEndOffset());
    }

    /** Sets the log append time, if the batch needs one. Called in the order of the log, so that these times ascend. */
    ProposedBatch stamped() {
        if (logAppendClock.isEmpty()) {
            return this;
        }
        RecordBatch copy =
                RecordBatch.at(bytes, 0).withLogAppendTime(logAppendClock.get().millis());
        return new ProposedBatch(copy.buffer(), anySequence, logAppendClock, transaction, expectedEndOffset);
    }

    boolean isConditional() {
        return expectedEndOffset != BatchInfo.ANY_END;
    }

    /** Returns the batch as the parts of an entry carry it; see {@link AppendEntry}. */
    RecordBatch asInParts() {
        return RecordBatch.at(
                transaction == BatchInfo.NO_TRANSACTION && !isConditional()
                        ? bytes
                        : ByteBuffer.allocate(bytes.remaining())
                                .put(bytes.duplicate())
                                .putLong(0, isConditional() ? expectedEndOffset : transaction),
                0);
    }

    /** Adds the log append time of a {@link #stamped} batch to its result. */
    AppendResult complete(AppendResult result) {
        return logAppendClock.isEmpty()
                ? result
                : result.withLogAppendTime(RecordBatch.at(bytes, 0).maxTimestamp());
    }
}
