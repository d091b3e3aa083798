package io.flotilla.raftlog.raft;

/**
 * Receives a Raft host's events, for metrics.
 *
 * <p>Threading: called concurrently on the host's threads. Methods must be fast and must not block or throw.
 */
public interface RaftObserver {
    RaftObserver NONE = new RaftObserver() {};

    /**
     * The log of a group was flushed: what was buffered is written and fsynced.
     *
     * @param nanos how long that took
     */
    default void logFlushed(long nanos) {}

    /** A member's view of its group's leadership changed. Changes in quick succession are reported as one. */
    default void leadershipChanged(Leadership before, Leadership now) {}

    /**
     * A connection or message on the Raft port was rejected.
     *
     * @param reason one of a dozen names in lower case, such as {@code wrong_certificate}
     */
    default void refused(String reason) {}

    /** A member has stopped because it has diverged from its group, or has lost entries that it acknowledged. */
    default void historyConflict() {}
}
