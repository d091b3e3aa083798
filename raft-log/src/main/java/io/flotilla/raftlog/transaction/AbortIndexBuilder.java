package io.flotilla.raftlog.transaction;

import io.flotilla.protocol.error.OffsetOutOfRange;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.TransactionMarker;
import io.flotilla.raftlog.index.AbortedTransaction;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.segment.CleanedRange;
import io.flotilla.raftlog.segment.SegmentedLog;
import io.flotilla.raftlog.segment.VerifyingBatchReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * Adds the missing entries of abort markers to an index, from the segments, in bounded steps. Entries are missing after a
 * catch-up, and after the index was lost.
 *
 * <p>Threading: one thread at a time.
 */
final class AbortIndexBuilder {
    private static final int STEP_BYTES = 16 << 20;

    private final SegmentedLog log;
    private final LogIndex index;

    /** The first offsets of the transactions that are open at {@link #offset}, by producer id, the lowest first. */
    private final Map<Long, Long> open = new LinkedHashMap<>();

    private boolean scanning;
    private long compaction;
    private long offset;

    /** The index has the entries of all abort markers before this offset. */
    private long indexedUpTo;

    AbortIndexBuilder(SegmentedLog log, LogIndex index) {
        this.log = log;
        this.index = index;
    }

    /** Does some of the work, and returns whether no entry up to the latest abort marker is missing. */
    boolean step(long lastAbort) throws IOException {
        CleanedRange cleaned = log.cleaned();
        long start = Math.max(log.firstOffset(), cleaned.upTo());
        if ((!scanning || compaction != cleaned.number() || offset < start) && !findGap(start, lastAbort)) {
            return true;
        }
        compaction = cleaned.number();
        scanning = false; // a step that fails leaves a state that cannot be continued
        try {
            List<AbortedTransaction> found =
                    scan(Math.min(lastAbort + 1, log.end().endOffset()));
            if (log.cleaned().number() == compaction) { // otherwise the scan may have missed a marker
                for (AbortedTransaction aborted : found) {
                    index.addAborted(aborted);
                }
                scanning = offset <= lastAbort;
            }
            return false;
        } catch (OffsetOutOfRange deleted) { // the next step begins at the new start
            return false;
        }
    }

    /** Prepares a scan from where the transactions of the first missing entry can begin. Returns false if none is missing. */
    private boolean findGap(long start, long lastAbort) throws IOException {
        open.clear();
        offset = start;
        OptionalLong gap = AbortIndex.visit(index, start, lastAbort, aborted -> {
            offset = Math.max(start, aborted.lastStableOffset());
            return true;
        });
        indexedUpTo = gap.orElse(start);
        scanning = gap.isPresent();
        return scanning;
    }

    private List<AbortedTransaction> scan(long upTo) throws IOException {
        VerifyingBatchReader batches = new VerifyingBatchReader(log);
        List<AbortedTransaction> found = new ArrayList<>();
        for (int bytes = 0; offset < upTo && bytes < STEP_BYTES; ) {
            RecordBatch batch = batches.at(offset);
            bytes += batch.sizeInBytes();
            offset = batch.lastOffset() + 1;
            if (batch.isControl()) {
                long firstOffset = Objects.requireNonNullElse(open.remove(batch.producerId()), batch.baseOffset());
                if (batch.baseOffset() >= indexedUpTo
                        && !TransactionMarker.of(batch).commit()) {
                    long stable =
                            open.isEmpty() ? offset : open.values().iterator().next();
                    found.add(new AbortedTransaction(
                            batch.producerId(), firstOffset, batch.baseOffset(), stable, indexedUpTo));
                    indexedUpTo = offset;
                }
            } else if (batch.isTransactional()) {
                open.putIfAbsent(batch.producerId(), batch.baseOffset());
            }
        }
        return found;
    }
}
