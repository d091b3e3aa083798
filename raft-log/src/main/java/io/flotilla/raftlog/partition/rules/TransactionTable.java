package io.flotilla.raftlog.partition.rules;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.record.TransactionMarker;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The transactions of a partition. Every batch and marker carries the number of its transaction, and is rejected if that
 * transaction has ended here. So a delayed batch cannot open a transaction that nobody will end, and a repeated marker cannot
 * end the next one.
 *
 * <p>Threading: confined to the thread that applies the log.
 */
public final class TransactionTable {
    /** More than the coordinator allows. The limits are fixed, because replicas must agree. */
    static final int OPEN_MAX = 16_384;

    static final int ENDED_MAX = 16_384;

    /** A marker is remembered this long, which is far longer than a leader holds a batch that it has verified. */
    static final long ENDED_KEPT_MILLIS = 24 * 3_600_000;

    private final Map<Long, OpenTransaction> open = new LinkedHashMap<>();
    private final Map<Long, EndedTransaction> ended = new LinkedHashMap<>();
    private TransactionOffsets offsets;

    /**
     * The content of a table. Immutable.
     *
     * @param open by their first offsets
     * @param ended by their markers' offsets
     */
    public record State(List<OpenTransaction> open, List<EndedTransaction> ended, TransactionOffsets offsets) {
        public static final State NONE = new State(List.of(), List.of(), TransactionOffsets.NONE);

        public State {
            open = List.copyOf(open);
            ended = List.copyOf(ended);
        }
    }

    TransactionTable(State state) {
        state.open().forEach(transaction -> open.put(transaction.producerId(), transaction));
        state.ended().forEach(transaction -> ended.put(transaction.producerId(), transaction));
        offsets = state.offsets();
    }

    State state() {
        return new State(List.copyOf(open.values()), List.copyOf(ended.values()), offsets);
    }

    public TransactionOffsets offsets() {
        return offsets;
    }

    public Optional<OpenTransaction> openOf(long producerId) {
        return Optional.ofNullable(open.get(producerId));
    }

    /** Returns the open transaction with the lowest first offset, which is the last stable offset. */
    public Optional<OpenTransaction> oldestOpen() {
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of(open.values().iterator().next());
    }

    /** Returns why a producer's batch is not appended, if there is a reason here. */
    Optional<AppendOutcome> check(BatchInfo batch) {
        if (open.isEmpty() && ended.isEmpty()) {
            return Optional.empty();
        }
        EndedTransaction last = ended.get(batch.producerId());
        if (last != null && batch.producerEpoch() < last.epoch()) {
            return Optional.of(
                    new AppendOutcome.Refusal(ErrorCode.PRODUCER_FENCED, last.epoch(), batch.producerEpoch()));
        }
        boolean isOpen = open.containsKey(batch.producerId());
        if (batch.isTransactional() && !isOpen && open.size() >= OPEN_MAX) {
            return Optional.of(new AppendOutcome.Refusal(ErrorCode.OVERLOADED, OPEN_MAX, open.size()));
        }
        return batch.isTransactional() || isOpen
                ? checkNumber(batch.producerId(), batch.transaction())
                : Optional.empty();
    }

    /** Returns why a batch or marker of this transaction is not appended, if it is not. */
    Optional<AppendOutcome> checkNumber(long producerId, long number) {
        if (number != BatchInfo.NO_TRANSACTION && hasEnded(producerId, number)) {
            return Optional.of(new AppendOutcome.Refusal(ErrorCode.TRANSACTION_ABORTABLE, 0, 0));
        }
        return isOtherOpen(producerId, number)
                ? Optional.of(new AppendOutcome.Refusal(ErrorCode.INVALID_TRANSACTION_STATE, 0, 0))
                : Optional.empty();
    }

    private boolean hasEnded(long producerId, long number) {
        EndedTransaction last = ended.get(producerId);
        return last != null && number <= last.number();
    }

    private boolean isOtherOpen(long producerId, long number) {
        OpenTransaction transaction = open.get(producerId);
        return transaction != null && transaction.number() != number;
    }

    void append(BatchInfo batch, long baseOffset, long atMillis) {
        if (!batch.isTransactional()) {
            offsets = offsets.withRecordsEnd(
                    batch.isGap() ? Math.min(offsets.recordsEnd(), baseOffset) : TransactionOffsets.AT_LOG_END);
            return;
        }
        long endOffset = baseOffset + batch.offsetCount();
        open.merge(
                batch.producerId(),
                new OpenTransaction(
                        batch.producerId(),
                        batch.producerEpoch(),
                        batch.transaction(),
                        baseOffset,
                        endOffset,
                        atMillis),
                (begun, next) -> begun.endingAt(endOffset));
        offsets = offsets.withRecordsEnd(Math.min(offsets.recordsEnd(), baseOffset));
    }

    void end(TransactionMarker marker, long number, long offset, long atMillis) {
        OpenTransaction transaction = open.remove(marker.producerId());
        long recordsEnd = Math.min(offsets.recordsEnd(), offset);
        offsets = new TransactionOffsets(
                offset,
                marker.commit() ? offsets.lastAbort() : offset,
                marker.commit() && transaction != null ? Math.max(recordsEnd, transaction.endOffset()) : recordsEnd);
        ended.remove(marker.producerId());
        ended.put(
                marker.producerId(),
                new EndedTransaction(
                        marker.producerId(), marker.producerEpoch(), number, marker.coordinatorEpoch(), atMillis));
        Iterator<EndedTransaction> oldestFirst = ended.values().iterator();
        while (atMillis - oldestFirst.next().atMillis() > ENDED_KEPT_MILLIS
                || ended.size() > ENDED_MAX) { // stops at the new one
            oldestFirst.remove();
        }
    }
}
