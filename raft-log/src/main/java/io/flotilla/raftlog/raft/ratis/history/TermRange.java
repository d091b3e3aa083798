package io.flotilla.raftlog.raft.ratis.history;

import io.flotilla.raftlog.raft.LogPosition;

/**
 * Consecutive entries of one term in a log. The term may have had others that are purged.
 *
 * @param proposer identifies the process that led in this term, or is {@link #UNKNOWN}
 */
record TermRange(long term, long firstIndex, long lastIndex, long proposer) {
    /** The proposer of a range that has only Raft's own entries. */
    static final long UNKNOWN = 0;

    /** Returns whether no log can have both these entries and the given one, because terms never decrease in a log. */
    boolean excludes(LogPosition entry) {
        return firstIndex <= lastIndex
                && ((term > entry.term() && firstIndex <= entry.index())
                        || (term < entry.term() && lastIndex >= entry.index()));
    }

    /** Returns the entries up to an index, which may be none. */
    TermRange upTo(long index) {
        return new TermRange(term, firstIndex, Math.min(lastIndex, index), proposer);
    }
}
