package io.flotilla.broker.voter;

import io.flotilla.metadata.MetadataVoters;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;

/** Decides when a voter must ask other brokers whether it is still a voter. Raft does not notify a removed member. */
final class RemovalCheck {
    /** A voter without a leader for this long may have been removed. */
    static final Duration LEADERLESS_MAX = Duration.ofSeconds(5);

    private RemovalCheck() {}

    /**
     * @param desired the current and target voters in the newest local image
     * @param leaderless for how long no leader has been known
     * @param failed whether the member has stopped by itself, as a removed one does
     */
    static boolean mayBeRemoved(
            PeerId self, MetadataVoters desired, Leadership leadership, Duration leaderless, boolean failed) {
        boolean unwanted = !desired.voters().isEmpty() && !desired.wants(self);
        return failed
                || leadership.role() == Leadership.Role.STOPPED
                || unwanted
                || leaderless.compareTo(LEADERLESS_MAX) >= 0;
    }
}
