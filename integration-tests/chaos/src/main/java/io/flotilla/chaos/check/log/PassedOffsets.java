package io.flotilla.chaos.check.log;

import java.util.BitSet;

/** A bit for each offset of one window that consumers have read past, whether or not they got a record there. */
final class PassedOffsets {
    private static final int SIZE = 1 << PartitionHistory.WINDOW_BITS;

    private final BitSet passed = new BitSet();
    private long base;

    /** Starts an empty window. */
    void open(long window) {
        passed.clear();
        base = window << PartitionHistory.WINDOW_BITS;
    }

    /** Adds a range, as far as it lies in this window; {@code to} is exclusive. */
    void add(long from, long to) {
        long first = Math.max(from - base, 0);
        long end = Math.min(to - base, SIZE);
        if (first < end) {
            passed.set((int) first, (int) end);
        }
    }

    /** @param offset in this window */
    boolean contains(long offset) {
        return passed.get((int) (offset - base));
    }
}
