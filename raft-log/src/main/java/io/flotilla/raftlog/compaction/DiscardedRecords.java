package io.flotilla.raftlog.compaction;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** A bit set of the records that a compaction discards, by their ordinal among all records that it reads. */
final class DiscardedRecords {
    private static final int PAGE_BITS = 1 << 20;

    private final List<BitSet> pages = new ArrayList<>();

    void add(long number) {
        while (pages.size() <= number / PAGE_BITS) {
            pages.add(new BitSet());
        }
        pages.get((int) (number / PAGE_BITS)).set((int) (number % PAGE_BITS));
    }

    boolean contains(long number) {
        return number / PAGE_BITS < pages.size()
                && pages.get((int) (number / PAGE_BITS)).get((int) (number % PAGE_BITS));
    }

    int countAmong(long first, int records) {
        int count = 0;
        for (int i = 0; i < records; i++) {
            count += contains(first + i) ? 1 : 0;
        }
        return count;
    }
}
