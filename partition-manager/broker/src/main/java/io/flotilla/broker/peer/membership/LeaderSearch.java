package io.flotilla.broker.peer.membership;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.protocol.error.Refused;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Chooses the next broker to ask for a membership change: the presumed leader, then any leader that a response names, then the
 * rest, each once. A leader that responds LEADER_NOT_READY, as it does after removing a voter, is asked again.
 *
 * <p>Threading: not thread-safe.
 */
final class LeaderSearch {
    /** The most attempts on leaders that are not ready; far more than the voters that must ever be removed to admit one. */
    static final int ATTEMPTS_MAX = 8;

    private final Deque<Integer> candidates;
    private final Set<Integer> asked = new HashSet<>();
    private int rounds = 1;

    /**
     * @param self    never asked
     * @param brokers the one believed to lead first
     */
    LeaderSearch(int self, Collection<Integer> brokers) {
        candidates = new ArrayDeque<>(brokers);
        asked.add(self);
    }

    /** Returns the next broker; empty when none is left. */
    OptionalInt next() {
        for (Integer broker = candidates.poll(); broker != null; broker = candidates.poll()) {
            if (asked.add(broker)) {
                return OptionalInt.of(broker);
            }
        }
        return OptionalInt.empty();
    }

    /**
     * Records a failed attempt.
     *
     * @param broker the last result of {@link #next}
     * @param refusal the failure, with the broker's error as its cause if it responded
     */
    void refused(int broker, IOException refusal) {
        if (refusal.getCause() instanceof NotLeader notLeader) {
            notLeader.leaderBrokerId().ifPresent(candidates::addFirst);
        } else if (refusal.getCause() instanceof Refused refused
                && refused.code() == ErrorCode.LEADER_NOT_READY
                && rounds < ATTEMPTS_MAX) {
            rounds++;
            asked.remove(broker);
            candidates.addFirst(broker);
        }
    }
}
