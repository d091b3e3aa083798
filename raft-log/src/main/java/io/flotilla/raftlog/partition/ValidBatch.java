package io.flotilla.raftlog.partition;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.BatchRules;
import io.flotilla.protocol.record.BatchValidator;
import io.flotilla.protocol.record.MirrorBatchValidator;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.TransactionMarker;
import io.flotilla.raftlog.partition.rules.BatchInfo;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Optional;

/**
 * A batch that has passed {@link BatchValidator}. A partition accepts no other, since a corrupt batch in the Raft log
 * would stop every replica. Validation is the only way to create one, so nothing between here and the log validates it
 * again.
 */
public final class ValidBatch {
    private final RecordBatch batch;
    private final AppendChain chain;
    private final boolean anySequence;
    private final Optional<InstantSource> logAppendClock;
    private final long transaction;
    private final long expectedEndOffset;

    private ValidBatch(
            RecordBatch batch,
            AppendChain chain,
            boolean anySequence,
            Optional<InstantSource> logAppendClock,
            long transaction,
            long expectedEndOffset) {
        this.transaction = transaction;
        this.expectedEndOffset = expectedEndOffset;
        this.batch = batch;
        this.chain = chain;
        this.anySequence = anySequence;
        this.logAppendClock = logAppendClock;
    }

    /**
     * Validates size, checksum and records.
     *
     * @param batch exactly one batch, from position to limit; must not change until its append completes
     * @param bytesMax the partition's {@link PartitionSettings#batchBytesMax}
     * @param compacted whether every record needs a key
     * @throws io.flotilla.protocol.error.Refused as {@link BatchValidator#validate(ByteBuffer, int)} does
     */
    public static ValidBatch check(ByteBuffer batch, int bytesMax, boolean compacted) {
        return check(batch, BatchRules.strict(bytesMax, compacted));
    }

    /** Validates a batch as {@link BatchValidator#validate(ByteBuffer, BatchRules)} does. */
    public static ValidBatch check(ByteBuffer batch, BatchRules rules) {
        return new ValidBatch(
                BatchValidator.validate(batch, rules),
                new AppendChain(),
                false,
                Optional.empty(),
                BatchInfo.NO_TRANSACTION,
                BatchInfo.ANY_END);
    }

    /** Validates a batch as {@link MirrorBatchValidator} does. It is appended only at its own base offset. */
    public static ValidBatch mirrored(ByteBuffer batch) {
        RecordBatch valid = MirrorBatchValidator.validate(batch, PartitionSettings.BATCH_BYTES_LIMIT);
        return new ValidBatch(
                valid, new AppendChain(), false, Optional.empty(), BatchInfo.NO_TRANSACTION, valid.baseOffset());
    }

    /** Returns the marker of the transaction with this number, at a wall-clock time in milliseconds since the epoch. */
    public static ValidBatch marker(TransactionMarker marker, long number, long timestampMillis) {
        return new ValidBatch(
                marker.toBatch(timestampMillis), new AppendChain(), false, Optional.empty(), number, BatchInfo.ANY_END);
    }

    /** Returns the same transactional batch, as a part of its producer's transaction with this number. */
    public ValidBatch inTransaction(long number) {
        return new ValidBatch(batch, chain, anySequence, logAppendClock, number, expectedEndOffset);
    }

    /** Returns the same batch as the next one of a chain. Without this call a batch depends on no other. */
    public ValidBatch in(AppendChain earlier) {
        return new ValidBatch(batch, earlier, anySequence, logAppendClock, transaction, expectedEndOffset);
    }

    /**
     * Returns the same batch, with which a producer that the partition does not know may begin at any sequence number. The
     * caller must know that the producer has no earlier batch to send: that one could not be stored afterward.
     */
    public ValidBatch atAnySequence() {
        return new ValidBatch(batch, chain, true, logAppendClock, transaction, expectedEndOffset);
    }

    /** Returns the same batch, whose records all get this wall clock's time when the leader proposes it. */
    public ValidBatch withLogAppendTime(InstantSource clock) {
        return new ValidBatch(batch, chain, anySequence, Optional.of(clock), transaction, expectedEndOffset);
    }

    /**
     * Returns the same batch, which is appended only if the log ends at this offset.
     *
     * @throws Refused INVALID_REQUEST for a negative offset or a transactional batch
     */
    public ValidBatch expecting(long endOffset) {
        if (endOffset < 0) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST, "the expected end offset " + endOffset + " is negative; give 0 or more");
        }
        if (batch.isTransactional()) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "a conditional append cannot be part of a transaction; send it without one");
        }
        return new ValidBatch(batch, chain, anySequence, logAppendClock, transaction, endOffset);
    }

    /** Returns the offset of {@link #expecting}, or {@link BatchInfo#ANY_END}. */
    public long expectedEndOffset() {
        return expectedEndOffset;
    }

    public long transaction() {
        return transaction;
    }

    public boolean anySequence() {
        return anySequence;
    }

    public Optional<InstantSource> logAppendClock() {
        return logAppendClock;
    }

    public AppendChain chain() {
        return chain;
    }

    /** Returns the batch to store, which may be a corrected copy of what was checked. */
    public RecordBatch batch() {
        return batch;
    }
}
