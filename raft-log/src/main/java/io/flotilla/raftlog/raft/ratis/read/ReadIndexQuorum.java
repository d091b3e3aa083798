package io.flotilla.raftlog.raft.ratis.read;

import com.google.errorprone.annotations.CheckReturnValue;
import java.util.Collection;
import java.util.function.Predicate;

/**
 * The rule by which ReadIndex confirms that a leader was not deposed when a read began (Raft dissertation, §6.4): a
 * majority of the voters, including the leader, has responded to requests sent after that moment. The functions are
 * pure and use no clock.
 *
 * <p>This is sufficient for a linearizable read. A follower that responds is in the leader's term at that moment, so it
 * has not voted in a later term. A later leader needs the votes of a majority, and two majorities intersect. The common
 * member voted after its response, and thus after the read began, so until then only this leader could commit. The
 * cause of the election does not matter: a pre-vote, fast failover or a leadership transfer. Clock drift and pauses do
 * not matter either.
 *
 * <p>A response from before the read proves nothing. A follower that has granted a pre-vote can hear from its leader
 * again, respond to it, and still vote in the higher term.
 */
@CheckReturnValue
final class ReadIndexQuorum {
    /** The last responded call id before any response. Call ids are never negative. */
    static final long NO_RESPONSE = -1;

    private ReadIndexQuorum() {}

    /**
     * Returns whether a follower's responses count for a read.
     *
     * @param firstCall the id of the next request to the follower when the read began
     * @param lastRespondedCall the highest id of a request to which it has responded as this leader's follower
     */
    static boolean counts(long firstCall, long lastRespondedCall) {
        return lastRespondedCall >= firstCall;
    }

    /**
     * Returns whether the leader and the followers whose responses count are a majority.
     *
     * @param voters the voters of one configuration; a joint configuration needs a majority of both
     */
    static <V> boolean isMajority(V leader, Collection<V> voters, Predicate<V> counts) {
        long agree = voters.stream()
                .filter(voter -> voter.equals(leader) || counts.test(voter))
                .count();
        return agree > voters.size() / 2;
    }
}
