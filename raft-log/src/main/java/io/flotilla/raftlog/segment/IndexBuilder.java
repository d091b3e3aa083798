package io.flotilla.raftlog.segment;

import io.flotilla.raftlog.index.IndexEntry;
import io.flotilla.raftlog.index.LogIndex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Rebuilds a log's index entries from its segments, by the same rule as {@link SegmentWriter}. */
final class IndexBuilder {
    /** Entries buffered before they are written. */
    private static final int ENTRIES_PER_WRITE = 1_024;

    private final LogIndex index;
    private final List<IndexEntry> entries = new ArrayList<>();
    private long maxTimestamp;
    private int lastEntryAt;

    IndexBuilder(LogIndex index) {
        this(index, IndexEntry.NONE_BEFORE, 0);
    }

    /** Continues an index, after batches with this largest timestamp and an entry at this position. */
    IndexBuilder(LogIndex index, long maxTimestamp, int lastEntryAt) {
        this.index = index;
        this.maxTimestamp = maxTimestamp;
        this.lastEntryAt = lastEntryAt;
    }

    /**
     * Adds the entries of all segments in a view.
     *
     * @param shouldContinue called before each segment; false stops early
     * @return whether it finished
     */
    static boolean addAll(LogView view, LogIndex index, BooleanSupplier shouldContinue) throws IOException {
        IndexBuilder entries = new IndexBuilder(index);
        for (int number = 0; number < view.segments().size(); number++) {
            if (!shouldContinue.getAsBoolean()) {
                return false;
            }
            entries.addAll(view.segments().get(number), 0, view.bytesOf(number));
        }
        entries.write();
        return true;
    }

    /** Processes the batches between two positions of a segment. */
    void addAll(Segment segment, int from, int to) throws IOException {
        segment.file().retain();
        try {
            BatchCursor batches = new BatchCursor(segment, from, to);
            for (StoredBatch batch = batches.next(); batch != null; batch = batches.next()) {
                add(segment, batch);
            }
        } finally {
            segment.file().release();
        }
    }

    /** Processes the next batch of the log. */
    void add(Segment segment, StoredBatch batch) throws IOException {
        if (!segment.isCleaned() && SegmentWriter.isIndexed(batch.position(), lastEntryAt)) {
            entries.add(new IndexEntry(batch.baseOffset(), segment.baseOffset(), batch.position(), maxTimestamp));
            lastEntryAt = batch.position();
            if (entries.size() == ENTRIES_PER_WRITE) {
                write();
            }
        }
        maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
    }

    void write() throws IOException {
        index.add(entries);
        entries.clear();
    }
}
