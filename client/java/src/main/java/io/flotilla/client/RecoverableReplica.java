package io.flotilla.client;

import java.time.Instant;
import java.util.Optional;

/**
 * A voting replica of a partition that may need recovery, as reported by its own broker.
 *
 * @param fencedSince since when its broker has sent no heartbeat; empty while the broker is alive
 * @param unknownBecause why its state is unknown: its broker does not respond, or has no such replica. Empty if the
 *     other components are known
 * @param highWatermark the offset after the last record that it knows to be committed; its Raft log may hold more
 * @param lastIndex the index of the last entry in its Raft log; -1 if the log is empty
 * @param lastTerm the term of that entry. The log with the higher last term, or with the same term and the higher
 *     index, holds more of what may have been acknowledged
 * @param failure why it has stopped; empty if it is open
 * @param salvageable whether it has stopped because its Raft files are damaged; a recovery can still read its records
 */
public record RecoverableReplica(
        int brokerId,
        Optional<Instant> fencedSince,
        String unknownBecause,
        long logStartOffset,
        long highWatermark,
        long lastIndex,
        long lastTerm,
        String failure,
        boolean salvageable) {

    /** A replica that cannot be used if it has stopped. */
    public RecoverableReplica(
            int brokerId,
            Optional<Instant> fencedSince,
            String unknownBecause,
            long logStartOffset,
            long highWatermark,
            long lastIndex,
            long lastTerm,
            String failure) {
        this(brokerId, fencedSince, unknownBecause, logStartOffset, highWatermark, lastIndex, lastTerm, failure, false);
    }

    public boolean isKnown() {
        return unknownBecause.isEmpty();
    }

    /** Whether the partition can be recovered from it. */
    public boolean isUsable() {
        return isKnown() && (failure.isEmpty() || salvageable);
    }

    /** Returns whether its Raft log is more up to date than the other replica's. */
    public boolean hasMoreThan(RecoverableReplica other) {
        return lastTerm != other.lastTerm ? lastTerm > other.lastTerm : lastIndex > other.lastIndex;
    }
}
