package io.flotilla.raftlog.segment;

import io.flotilla.raftlog.index.IndexEntry;

/**
 * The end of a log, with all the state that the next append depends on.
 *
 * @param endOffset the offset of the next record
 * @param activeBase the base offset of the active segment
 * @param activeBytes its size in bytes
 * @param maxTimestamp the largest timestamp of the log, or {@link IndexEntry#NONE_BEFORE} if it is empty
 */
public record LogEnd(long endOffset, long activeBase, int activeBytes, long maxTimestamp) {
    public static final LogEnd EMPTY = new LogEnd(0, 0, 0, IndexEntry.NONE_BEFORE);

    public LogEnd {
        if (activeBase < 0
                || endOffset < activeBase
                || activeBytes < 0
                || (activeBytes == 0) != (endOffset == activeBase)) {
            throw new IllegalArgumentException("no log ends at offset " + endOffset + " with a last segment from "
                    + activeBase + " of " + activeBytes + " bytes");
        }
    }
}
