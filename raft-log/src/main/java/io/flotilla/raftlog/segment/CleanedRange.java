package io.flotilla.raftlog.segment;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The files that a compaction wrote, which hold the log before an offset. The first of them may have been trimmed
 * since.
 *
 * @param number the number of that compaction
 * @param fileBytes the size of each file, by its base offset
 */
public record CleanedRange(long number, long upTo, NavigableMap<Long, Integer> fileBytes) {
    public static final CleanedRange NONE = new CleanedRange(0, 0, new TreeMap<>());

    public CleanedRange {
        fileBytes = Collections.unmodifiableNavigableMap(new TreeMap<>(fileBytes));
    }

    /** Returns a range without files, because the log starts after it. */
    public static CleanedRange trimmed(long number, long upTo) {
        return new CleanedRange(number, upTo, new TreeMap<>());
    }

    /** Returns the number of the compaction that wrote a segment, or 0 if the segment was never compacted. */
    public long compactionOf(long baseOffset) {
        return baseOffset < upTo ? number : 0;
    }

    boolean has(long baseOffset, long endOffset, int bytes) {
        return fileBytes.getOrDefault(baseOffset, -1) == bytes
                && Objects.requireNonNullElse(fileBytes.higherKey(baseOffset), upTo) == endOffset;
    }
}
