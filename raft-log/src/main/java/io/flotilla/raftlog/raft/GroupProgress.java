package io.flotilla.raftlog.raft;

import java.time.Duration;
import java.util.List;

/**
 * A member's view of its own replication progress.
 *
 * @param lastTerm the term of its last log entry, 0 for an empty log
 * @param lastIndex the index of its last log entry, -1 for an empty log
 * @param committedIndex the highest commit index that it knows of on any member
 * @param appliedIndex the index of its last applied entry
 * @param followers the leader's view of its followers; empty if this member is not the leader
 */
public record GroupProgress(
        long lastTerm, long lastIndex, long committedIndex, long appliedIndex, List<Follower> followers) {
    public GroupProgress {
        followers = List.copyOf(followers);
    }

    /**
     * A leader's view of one follower.
     *
     * @param matchIndex the last index that it has acknowledged, -1 for none
     * @param silence the time since its last response
     * @param needsSnapshot whether the leader's log no longer has its next entry
     */
    public record Follower(PeerId peer, long matchIndex, Duration silence, boolean needsSnapshot) {
        /** Creates the view of a follower that can catch up from the log. */
        public Follower(PeerId peer, long matchIndex, Duration silence) {
            this(peer, matchIndex, silence, false);
        }
    }

    /** Returns the number of committed entries that this member has not applied, at least 0. */
    public long applyLag() {
        return Math.max(0, committedIndex - appliedIndex);
    }

    /** Returns the number of this member's entries that a follower has not acknowledged, at least 0. */
    public long lagOf(Follower follower) {
        return Math.max(0, lastIndex - follower.matchIndex());
    }
}
