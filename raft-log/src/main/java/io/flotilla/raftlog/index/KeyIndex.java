package io.flotilla.raftlog.index;

import io.flotilla.raftlog.compaction.KeyFingerprint;
import java.io.IOException;
import java.util.Map;

/**
 * Maps each key to the offset of its latest record, for the records of one log before some offset. It may be cleared at
 * any time, and then covers nothing.
 *
 * <p>Threading: one thread at a time.
 */
public interface KeyIndex {
    /** The offset of a key that has no value. */
    long ABSENT = -1;

    /** The offset of a key's latest value among the records before {@code coveredUpTo}. */
    record Found(long coveredUpTo, long offset) {}

    Found find(KeyFingerprint key) throws IOException;

    /**
     * Adds the records between two offsets. Does nothing unless the index covers the log up to exactly {@code from}.
     */
    void extend(long from, long upTo, Map<KeyFingerprint, Long> newest) throws IOException;

    /** Removes all keys; the index then covers nothing. */
    void clear() throws IOException;
}
