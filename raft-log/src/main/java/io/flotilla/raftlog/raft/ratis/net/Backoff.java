package io.flotilla.raftlog.raft.ratis.net;

/** Exponential backoff for a peer that has failed several times in a row. */
public final class Backoff {
    private Backoff() {}

    /**
     * Returns the pause before the next attempt, at most {@code maxMillis}.
     *
     * @param failures the number of consecutive failures, 1 or more
     */
    public static long pauseMillis(int failures, long firstMillis, long maxMillis) {
        int doublings = Math.min(Math.max(failures, 1) - 1, 30);
        return Math.min(firstMillis << doublings, maxMillis);
    }
}
