package io.flotilla.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The storage and the Raft state of a replica.
 *
 * @param logBytes the size of its segments
 * @param failure why it has stopped; empty if it has not failed
 * @param lastIndex the index of the last entry in its Raft log; empty while it is not open
 * @param committedIndex the highest index that it knows to be committed; empty while it is not open
 * @param leaderBrokerId the leader that it knows
 * @param followers empty unless it is the leader
 */
public record ReplicaStatistics(
        long logBytes,
        Optional<String> failure,
        OptionalLong lastIndex,
        OptionalLong committedIndex,
        OptionalInt leaderBrokerId,
        List<Follower> followers) {
    /**
     * A leader's view of one follower.
     *
     * @param lagEntries the leader's entries that it has not acknowledged
     * @param silentFor the time since its last response
     * @param caughtUp whether it responds and has nearly all of the log, so that it could take over
     */
    public record Follower(int brokerId, long lagEntries, Duration silentFor, boolean caughtUp) {}

    public ReplicaStatistics {
        followers = List.copyOf(followers);
    }
}
