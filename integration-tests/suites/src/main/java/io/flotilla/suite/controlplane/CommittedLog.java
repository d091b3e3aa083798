package io.flotilla.suite.controlplane;

import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ratis.storage.OfflineLogReader.Entry;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reconstructs a Raft group's committed log from pieces of its members' logs. Members may have different entries at one
 * index, but only the one with the highest term can be committed, because every later leader had the committed entry
 * (leader completeness, section 5.4 of the Raft paper). Up to an index that is known to be committed, the highest term
 * therefore wins.
 */
final class CommittedLog {
    private CommittedLog() {}

    /**
     * Returns all entries from index 0 up to a committed one.
     *
     * @param end the position of an applied entry
     * @param pieces each without gaps, and together covering the log from index 0
     * @throws IllegalStateException if entries are missing, two entries with the same term and index differ, or terms
     *     decrease
     */
    static List<Entry> upTo(LogPosition end, List<List<Entry>> pieces) {
        SortedMap<Long, Entry> byIndex = new TreeMap<>();
        pieces.forEach(
                piece -> piece.forEach(entry -> byIndex.merge(entry.position().index(), entry, CommittedLog::later)));
        List<Entry> committed = List.copyOf(byIndex.headMap(end.index() + 1).values());
        long index = -1;
        long term = 0;
        for (Entry entry : committed) {
            LogPosition position = entry.position();
            if (position.index() != index + 1) {
                throw new IllegalStateException("entries " + (index + 1) + " to " + (position.index() - 1)
                        + " are in no log that was kept: they were purged before they were seen");
            }
            if (position.term() < term) {
                throw new IllegalStateException(position + " follows an entry of term " + term);
            }
            index = position.index();
            term = position.term();
        }
        if (index != end.index() || term != end.term()) {
            throw new IllegalStateException("the logs end at index " + index + " of term " + term
                    + ", before the image of " + end + ": entries are in no log that was kept");
        }
        return committed;
    }

    private static Entry later(Entry one, Entry other) {
        int order = Long.compare(one.position().term(), other.position().term());
        if (order == 0 && !one.equals(other)) {
            throw new IllegalStateException(
                    "two different entries are at " + one.position() + ": " + one + " and " + other);
        }
        return order < 0 ? other : one;
    }
}
