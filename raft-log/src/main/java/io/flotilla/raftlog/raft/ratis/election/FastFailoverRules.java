package io.flotilla.raftlog.raft.ratis.election;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/** The pure rules of {@link FastFailover}: which member may start an election after the leader is lost, and when. */
public final class FastFailoverRules {
    private FastFailoverRules() {}

    /**
     * The timeouts after which a peer is lost.
     *
     * @param leaseMillis how long all its connections may be closed; equal to Ratis's leader lease
     * @param silenceMillis how long nothing may be received over an open connection; longer than the lease
     */
    public record Timeouts(long leaseMillis, long silenceMillis) {
        /** Computes the lease as Ratis does. The silence timeout is the mean election timeout. */
        public static Timeouts of(RaftProperties properties) {
            TimeDuration min = RaftServerConfigKeys.Rpc.timeoutMin(properties);
            TimeDuration max = RaftServerConfigKeys.Rpc.timeoutMax(properties);
            return new Timeouts(
                    min.multiply(RaftServerConfigKeys.Read.leaderLeaseTimeoutRatio(properties))
                            .toLong(TimeUnit.MILLISECONDS),
                    (min.toLong(TimeUnit.MILLISECONDS) + max.toLong(TimeUnit.MILLISECONDS)) / 2);
        }
    }

    /**
     * Returns whether a connected peer has been silent for long enough to be lost.
     *
     * @param silentMillis the time since anything was received; empty without a connection, which the lease timeout
     *     covers
     * @param awakeMillis the time since this process was last paused, during which it could receive nothing
     */
    static boolean isSilent(OptionalLong silentMillis, long awakeMillis, Timeouts timeouts) {
        return silentMillis.isPresent() && Math.min(silentMillis.getAsLong(), awakeMillis) >= timeouts.silenceMillis();
    }

    /**
     * A member's view of its group.
     *
     * @param follows whether it is a follower, rather than a candidate or leader
     * @param leader its leader, null for none
     * @param last its last entry, null if its log is empty
     */
    record View(
            boolean follows,
            @Nullable RaftPeerId leader,
            long term,
            @Nullable TermIndex last) {}

    /**
     * Returns how many voters try before this one. The order differs between groups, so that a lost leader's groups
     * spread over the remaining brokers and no two members of a group start an election at the same time.
     *
     * @param left the group's voters except the lost leader, including {@code self}
     */
    static int rank(UUID group, RaftPeerId self, Collection<RaftPeerId> left) {
        List<RaftPeerId> order = new ArrayList<>(left);
        order.sort((one, other) -> one.toString().compareTo(other.toString()));
        int place = order.indexOf(self);
        if (place < 0) {
            throw new IllegalArgumentException(self + " is not one of " + left);
        }
        return Math.floorMod(place - group.hashCode(), order.size());
    }

    /**
     * Returns whether a member may start an election before its timeout. It must follow the lost leader and have an
     * entry of that leader's term.
     */
    static boolean mayStartElection(View view, RaftPeerId lost) {
        TermIndex last = view.last();
        return view.follows() && lost.equals(view.leader()) && last != null && last.getTerm() == view.term();
    }

    /**
     * Returns whether a member grants a pre-vote. The rule is that of the Raft dissertation, §9.6 and §3.6.1, except
     * that a lost connection replaces the election timeout.
     *
     * @param leaderIsLost whether the member's leader is lost according to {@link Timeouts}
     * @param term the candidate's term
     * @param last the candidate's last entry
     */
    static boolean grantsPreVote(View view, boolean leaderIsLost, long term, TermIndex last) {
        TermIndex own = view.last();
        return view.follows() && leaderIsLost && view.term() == term && own != null && own.compareTo(last) <= 0;
    }

    /**
     * Returns whether a member and a candidate could grant each other's pre-votes. Only then does the rank decide: a
     * member that lags behind the candidate must grant its pre-vote, or neither gets one.
     *
     * @param last the candidate's last entry
     */
    static boolean isTied(View view, TermIndex last) {
        TermIndex own = view.last();
        return own != null && own.compareTo(last) == 0;
    }

    /** Returns the number of pre-votes needed, including the candidate's own. */
    static int majority(int voters) {
        return voters / 2 + 1;
    }
}
