package io.flotilla.archive.backup;

import java.util.List;
import java.util.Map;

/** Decides whether a capture belongs to the consistent cut of its round. Pure. */
final class CutRules {
    private CutRules() {}

    /**
     * Returns whether the capture has everything that was committed before the round began. A leader that had been replaced by
     * then would lack records, but a majority of its voters would have had a higher term.
     *
     * @param terms by peer, the term that each replica had at some time after the round began
     */
    static boolean isConfirmed(long leaderTerm, List<String> voters, Map<String, Long> terms) {
        long confirming = voters.stream()
                .filter(voter -> terms.getOrDefault(voter, Long.MAX_VALUE) <= leaderTerm)
                .count();
        return confirming > voters.size() / 2;
    }

    /**
     * Returns whether the capture precedes every marker of its round. A leader captures before its own first one, so only its
     * predecessors can have appended one, and only those that may have led when the round began.
     *
     * @param knownEpoch the partition's leader epoch in the round's metadata
     * @param markerEpoch at least the epoch of the capture's latest marker
     */
    static boolean precedesMarkers(long leaderTerm, long knownEpoch, long markerEpoch) {
        return leaderTerm == knownEpoch || markerEpoch < knownEpoch;
    }

    /**
     * Returns whether the capture has the records that a group had yet to process in the round's metadata. Kafka Streams deletes
     * records right after it has committed their offsets, and the point does not have that commit. A group that retention has
     * overtaken does not count.
     *
     * @param offsetThen the group's offset in the round's metadata
     * @param offsetNow its offset after the capture
     */
    static boolean keepsUnprocessed(long logStartOffset, long offsetThen, long offsetNow) {
        return logStartOffset <= offsetThen || offsetNow < logStartOffset;
    }
}
