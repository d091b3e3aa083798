package io.flotilla.broker.health;

import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.raftlog.raft.GroupProgress;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The rules for when a Raft member is ready and when its group is under-replicated. Pure. */
public final class ReplicaHealth {
    /** The lag in entries up to which a member counts as caught up. A busy partition writes more in a second. */
    public static final long LAG_ENTRIES_MAX = 1_000;

    /** Followers respond several times a second. One that has not for this long is down, partitioned or overloaded. */
    public static final Duration SILENCE_MAX = Duration.ofSeconds(10);

    private ReplicaHealth() {}

    /**
     * Returns why a member cannot yet serve as leader or take over from one.
     *
     * @param failure why it has stopped, if it has
     * @param progress empty while it is unknown
     */
    public static Optional<String> notReady(
            Leadership leadership, Optional<Throwable> failure, Optional<GroupProgress> progress) {
        if (failure.isPresent()) {
            return Optional.of("it has stopped: " + failure.get().getMessage());
        }
        if (leadership.role() == Leadership.Role.STOPPED) {
            return Optional.of("it has stopped");
        }
        if (leadership.leader().isEmpty()) {
            return Optional.of("it knows no leader in term " + leadership.term());
        }
        if (leadership.isLeader() && !leadership.ready()) {
            return Optional.of("it was just elected and is applying its log");
        }
        return progress.filter(ReplicaHealth::isLagging)
                .map(behind -> "it has applied " + behind.appliedIndex() + " of " + behind.committedIndex()
                        + " committed entries");
    }

    /** Returns whether a member has more unapplied entries than a caught-up one may. */
    public static boolean isLagging(GroupProgress progress) {
        return progress.applyLag() > LAG_ENTRIES_MAX;
    }

    /** Returns whether this member leads and one of its followers could not take over now. Only a leader can know this. */
    public static boolean isUnderReplicated(Leadership leadership, Optional<GroupProgress> progress) {
        return leadership.isLeader()
                && progress.filter(leader ->
                                caughtUp(leader).size() < leader.followers().size())
                        .isPresent();
    }

    /** Returns the followers that respond to the leader, have nearly all of its log, and can get the rest from it. */
    public static List<PeerId> caughtUp(GroupProgress leader) {
        return leader.followers().stream()
                .filter(follower -> follower.matchIndex() >= 0
                        && !follower.needsSnapshot()
                        && follower.silence().compareTo(SILENCE_MAX) <= 0
                        && leader.lagOf(follower) <= LAG_ENTRIES_MAX)
                .map(GroupProgress.Follower::peer)
                .toList();
    }

    /** Returns whether a partition has fewer voters than it should, which the progress of its followers does not show. */
    public static boolean lacksVoters(PartitionAssignment partition) {
        return partition.voters().size() < partition.wanted().size();
    }
}
