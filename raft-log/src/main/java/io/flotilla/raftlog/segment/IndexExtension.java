package io.flotilla.raftlog.segment;

import io.flotilla.raftlog.index.IndexEntry;
import io.flotilla.raftlog.index.LogIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Indexes the batches that a catch-up has added to a closed log. Opening the log would otherwise rebuild its whole index,
 * which reads every segment however little was missing.
 */
public final class IndexExtension {
    private IndexExtension() {}

    /**
     * Extends an index that covers the log up to one end, so that it covers it up to a later one. Any other index is left
     * to be rebuilt, and so is this one after a crash or a failure.
     *
     * @param baseOffsets of the log's segments up to the later end, ascending
     */
    public static void extend(
            Path directory, List<Long> baseOffsets, LogEnd from, LogEnd to, LogIndex index, SegmentFileCache files)
            throws IOException {
        long marked = index.marked().orElse(-1);
        boolean hasPrefix = !baseOffsets.isEmpty() && baseOffsets.get(0) <= from.activeBase();
        if (marked < from.endOffset() || marked >= to.endOffset() || !hasPrefix) {
            return;
        }
        index.truncateTo(from.endOffset(), from.maxTimestamp());
        IndexBuilder entries = new IndexBuilder(index, from.maxTimestamp(), lastEntryAt(index, from));
        for (long base : baseOffsets) {
            if (base >= from.activeBase()) {
                try (Segment segment = Segment.open(directory, base, files)) {
                    entries.addAll(
                            segment,
                            base == from.activeBase() ? from.activeBytes() : 0,
                            base == to.activeBase() ? to.activeBytes() : segment.writtenBytes());
                }
            }
        }
        entries.write();
        index.mark(to.endOffset());
    }

    private static int lastEntryAt(LogIndex index, LogEnd end) throws IOException {
        return end.activeBytes() == 0
                ? 0
                : index.atOrBefore(end.endOffset() - 1)
                        .filter(entry -> entry.segmentBase() == end.activeBase())
                        .map(IndexEntry::position)
                        .orElse(0);
    }
}
