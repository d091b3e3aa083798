package io.flotilla.raftlog.raft.ratis.replication;

/**
 * Computes a follower's {@code nextIndex} after a rejected or lost AppendEntries request (Raft dissertation, §3.5). The
 * functions are pure, and indexes start at 0.
 */
final class NextIndexRules {
    private NextIndexRules() {}

    /**
     * Returns {@code nextIndex} after the follower rejected a request, because the consistency check failed or because
     * it is installing a snapshot. In the second case it requests the index after the end of its log, which may end in
     * uncommitted entries of an earlier leader. If it requests a later index than it was sent, only its commit index is
     * therefore trusted.
     *
     * @param refusedFirst the first index of the rejected request; for a heartbeat, the current {@code nextIndex}
     * @param asked the index that the follower requests
     * @param commit the follower's commit index, negative for none
     * @param match the follower's {@code matchIndex}, negative for none
     * @param heartbeat whether the request was a heartbeat, in which case {@code refusedFirst} itself was not rejected
     */
    static long nextAfterRejection(long refusedFirst, long asked, long commit, long match, boolean heartbeat) {
        long next = Math.min(asked, Math.max(refusedFirst, commit + 1));
        // The follower has what it acknowledged, but it would reject the same request again.
        if (match + 1 > next && (heartbeat || match + 1 != refusedFirst)) {
            next = match + 1;
        }
        if (!heartbeat && next == refusedFirst && next > 0) {
            next--;
        }
        return Math.max(next, 0);
    }

    /**
     * Returns {@code nextIndex} after requests were lost or failed.
     *
     * @param oldestLost the first index of the oldest such request
     * @param next the current {@code nextIndex}
     * @param match the follower's {@code matchIndex}, negative for none
     */
    static long nextAfterLoss(long oldestLost, long next, long match) {
        return Math.max(match + 1, Math.min(next, oldestLost));
    }
}
