package io.flotilla.raftlog.segment;

import io.flotilla.raftlog.index.IndexEntry;

/**
 * The cached result of a timestamp search in a segment: no readable record in its first {@code bytes} is later than
 * {@code latest}. This stays true, since records are only removed from that range.
 */
record TimestampSearchHint(int bytes, long latest) {
    static final TimestampSearchHint NONE = new TimestampSearchHint(0, IndexEntry.NONE_BEFORE);

    /** Returns whether a search for this timestamp can skip the first {@code bytes}. */
    boolean allowsSkipping(long timestampMillis) {
        return latest < timestampMillis;
    }
}
