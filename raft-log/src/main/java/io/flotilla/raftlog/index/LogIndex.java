package io.flotilla.raftlog.index;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The sparse offset and time index of one log.
 *
 * <p>Threading: lookups may run on any thread. {@link #add}, {@link #truncateTo} and {@link #clear} never run
 * concurrently with each other; {@link #dropBefore} and {@link #refill} may run concurrently only with {@link #add}.
 */
public interface LogIndex {
    /** Adds all entries of a log again, and returns whether it finished. */
    interface Refill {
        boolean run() throws IOException;
    }

    /** Adds entries in log order. They are visible immediately and durable after the next {@link #mark}. */
    void add(List<IndexEntry> entries) throws IOException;

    /** Adds or replaces the entry of an abort marker. Any thread may call it. The entry may be lost, whatever the mark says. */
    void addAborted(AbortedTransaction aborted) throws IOException;

    /** Returns the first entries of abort markers at or after an offset, in their order. */
    List<AbortedTransaction> abortedFrom(long markerOffset, int countMax) throws IOException;

    /** Returns the last entry at or before the offset, if any. */
    Optional<IndexEntry> atOrBefore(long offset) throws IOException;

    /** Returns the offset of the last entry before which every record is older than the timestamp, if any. */
    OptionalLong lastBeforeTime(long timestampMillis) throws IOException;

    /**
     * Removes the entries at or after an offset.
     *
     * @param maxTimestampBefore the largest timestamp of the log before that offset
     */
    void truncateTo(long endOffset, long maxTimestampBefore) throws IOException;

    /**
     * Removes the entries before an offset.
     *
     * @param startOffset the base offset of the first remaining segment
     */
    void dropBefore(long startOffset) throws IOException;

    /**
     * Makes all added entries durable and records that they cover the log up to this offset. Has no effect while
     * entries are missing; see {@link #refill}.
     */
    void mark(long endOffset) throws IOException;

    /** Returns the last mark, or empty for an unknown log. */
    OptionalLong marked() throws IOException;

    /** Removes the mark and all entries. */
    void clear() throws IOException;

    /**
     * Adds the entries again if they were lost while the log was open, as happens when the index is rebuilt. Until then
     * lookups find fewer entries, or none.
     *
     * @param refill runs if entries are missing; adds all that were added before it was called
     */
    default void refill(Refill refill) throws IOException {}

    /** Returns the index of the log's keys, if this kind of index keeps one; {@link #clear} empties it. */
    default Optional<KeyIndex> keys() {
        return Optional.empty();
    }
}
