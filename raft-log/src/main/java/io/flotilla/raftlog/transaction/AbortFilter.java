package io.flotilla.raftlog.transaction;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.index.AbortedTransaction;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Tells which batches of a log's stable part a reader of committed records must not see. It looks aborted transactions up for a
 * range of offsets at a time, so it is cheap for batches in ascending order.
 *
 * <p>Threading: confined to one thread.
 */
final class AbortFilter {
    private static final int WINDOW_OFFSETS = 1 << 16;

    /** Finds the aborted transactions with records in a range of offsets. */
    interface Lookup {
        List<AbortedTransaction> between(long from, long upTo) throws IOException;
    }

    private final Lookup lookup;
    private final long upTo;

    /** For each producer, the first offsets of its aborted transactions by their markers' offsets. */
    private final Map<Long, NavigableMap<Long, Long>> aborted = new HashMap<>();

    private long windowStart;
    private long windowEnd;

    /** @param upTo at most the last stable offset */
    AbortFilter(Lookup lookup, long upTo) {
        this.lookup = lookup;
        this.upTo = upTo;
    }

    /** Returns whether a batch before {@code upTo} is a marker or is aborted. */
    boolean hides(RecordBatch batch) throws IOException {
        if (batch.isControl() || !batch.isTransactional()) {
            return batch.isControl();
        }
        long offset = batch.baseOffset();
        if (offset < windowStart || offset >= windowEnd) {
            load(offset);
        }
        NavigableMap<Long, Long> ofProducer = aborted.get(batch.producerId());
        Map.Entry<Long, Long> next = ofProducer == null ? null : ofProducer.higherEntry(offset);
        return next != null && next.getValue() <= offset;
    }

    private void load(long from) throws IOException {
        long end = Math.min(upTo, from + WINDOW_OFFSETS);
        List<AbortedTransaction> found = lookup.between(from, end);
        aborted.clear();
        found.forEach(each -> aborted.computeIfAbsent(each.producerId(), id -> new TreeMap<>())
                .put(each.markerOffset(), each.firstOffset()));
        windowStart = from;
        windowEnd = end;
    }
}
