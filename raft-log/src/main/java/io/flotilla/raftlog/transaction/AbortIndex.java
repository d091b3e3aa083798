package io.flotilla.raftlog.transaction;

import io.flotilla.raftlog.index.AbortedTransaction;
import io.flotilla.raftlog.index.LogIndex;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Follows the chain of a log's abort markers through its index. Threading: thread-safe. */
final class AbortIndex {
    /** Most lookups need one entry, so the first page is small. */
    private static final int FIRST_PAGE = 4;

    private static final int PAGE_MAX = 1_024;

    private AbortIndex() {}

    /**
     * Visits the entries of the abort markers from an offset on, until the visitor returns false.
     *
     * @param lastAbort the offset of the log's latest abort marker
     * @return the offset from which an entry is missing; empty if none that was needed is
     */
    static OptionalLong visit(LogIndex index, long from, long lastAbort, Predicate<AbortedTransaction> visitor)
            throws IOException {
        long next = from;
        for (int count = FIRST_PAGE; next <= lastAbort; count = Math.min(PAGE_MAX, 4 * count)) {
            List<AbortedTransaction> page = index.abortedFrom(next, count);
            if (page.isEmpty()) {
                return OptionalLong.of(next);
            }
            for (AbortedTransaction aborted : page) {
                if (aborted.previousEnd() > next) {
                    return OptionalLong.of(next);
                }
                if (!visitor.test(aborted)) {
                    return OptionalLong.empty();
                }
                next = aborted.markerOffset() + 1;
            }
        }
        return OptionalLong.empty();
    }
}
