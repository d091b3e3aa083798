package io.flotilla.raftlog.segment;

import java.util.OptionalLong;

/**
 * The properties of a segment that retention and compaction use.
 *
 * @param baseOffset the offset of its first record
 * @param endOffset the offset after its last record
 * @param bytes the size of its file
 * @param maxTimestamp its largest record timestamp, in milliseconds since the epoch; empty while unknown
 */
public record SegmentDescription(long baseOffset, long endOffset, int bytes, OptionalLong maxTimestamp) {
    public boolean isEmpty() {
        return bytes == 0;
    }
}
