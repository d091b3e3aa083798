package io.flotilla.chaos.check.group;

import java.util.Map;
import java.util.TreeMap;

/** The offsets of a partition that were read, as merged ranges from a start offset that can be reset. */
final class OffsetCoverage {
    private final TreeMap<Long, Long> ranges = new TreeMap<>(); // from inclusive, to exclusive, apart from one another
    private long start = -1;

    boolean hasStart() {
        return start >= 0;
    }

    /** Forgets all ranges and sets the start offset. */
    void restart(long offset) {
        ranges.clear();
        start = offset;
    }

    void add(long from, long to) {
        if (from >= to) {
            return;
        }
        long begin = from;
        long end = to;
        Map.Entry<Long, Long> before = ranges.floorEntry(from);
        if (before != null && before.getValue() >= from) {
            if (before.getValue() >= to) {
                return;
            }
            begin = before.getKey();
        }
        Map.Entry<Long, Long> next = ranges.higherEntry(begin);
        while (next != null && next.getKey() <= end) {
            end = Math.max(end, next.getValue());
            ranges.remove(next.getKey());
            next = ranges.higherEntry(begin);
        }
        ranges.put(begin, end);
    }

    /** Returns the first offset from the start that is not covered, or {@code limit} if there is none below it. */
    long firstHole(long limit) {
        if (start < 0 || start >= limit) {
            return limit;
        }
        Map.Entry<Long, Long> first = ranges.floorEntry(start);
        return first == null || first.getValue() <= start ? start : Math.min(limit, first.getValue());
    }

    /** Returns the end of the hole that begins at an offset, at most {@code limit}. */
    long endOfHole(long hole, long limit) {
        Long next = ranges.higherKey(hole);
        return next == null ? limit : Math.min(limit, next);
    }
}
