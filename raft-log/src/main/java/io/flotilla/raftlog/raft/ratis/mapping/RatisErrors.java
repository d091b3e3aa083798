package io.flotilla.raftlog.raft.ratis.mapping;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.AlreadyClosedException;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReadException;
import org.apache.ratis.protocol.exceptions.ReadIndexException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;

/**
 * Maps Ratis's exceptions to the errors that {@link io.flotilla.raftlog.raft.ReplicatedGroup} documents. The functions
 * are pure.
 */
public final class RatisErrors {
    private RatisErrors() {}

    /** @param term the highest term that the member has seen */
    public static RuntimeException of(GroupId group, long term, Throwable thrown) {
        Throwable cause = unwrap(thrown);
        if (cause instanceof LogException ours) {
            return ours;
        }
        if (cause instanceof NotLeaderException notLeader) {
            return notLeader(group, term, Optional.ofNullable(notLeader.getSuggestedLeader()));
        }
        // Before ServerNotReadyException, which it extends.
        if (cause instanceof LeaderNotReadyException) {
            return refused(ErrorCode.LEADER_NOT_READY, group, "the leader has not applied an entry of its term", cause);
        }
        if (cause instanceof LeaderSteppingDownException) {
            return refused(ErrorCode.LEADER_NOT_READY, group, "the leader is transferring its leadership", cause);
        }
        if (cause instanceof TransferLeadershipException) {
            return refused(ErrorCode.LEADER_NOT_READY, group, "leadership was not transferred", cause);
        }
        // A member that has just stepped down sends ReadIndex to its successor, which may not respond.
        if (cause instanceof ReadException
                || cause instanceof ReadIndexException
                || cause instanceof NoResponseException) {
            return unconfirmed(group, cause);
        }
        if (cause instanceof ReconfigurationInProgressException) {
            return refused(ErrorCode.LEADER_NOT_READY, group, "another change of its peers is under way", cause);
        }
        if (cause instanceof SetConfigurationException) {
            return refused(ErrorCode.LEADER_NOT_READY, group, "its peers are not those expected", cause);
        }
        if (cause instanceof ReconfigurationTimeoutException) {
            return refused(ErrorCode.TIMEOUT, group, "a new peer did not respond while it was catching up", cause);
        }
        if (cause instanceof TimeoutIOException) {
            return refused(ErrorCode.TIMEOUT, group, "no response in time", cause);
        }
        if (cause instanceof ServerNotReadyException
                || cause instanceof AlreadyClosedException
                || cause instanceof GroupMismatchException
                || cause instanceof RejectedExecutionException) {
            return notLeader(group, term, Optional.empty());
        }
        return refused(ErrorCode.INTERNAL, group, "unexpected failure", cause);
    }

    static NotLeader notLeader(GroupId group, long term, Optional<RaftPeer> leader) {
        return notLeaderOf(
                group, term, leader.map(peer -> new PeerId(peer.getId().toString())));
    }

    public static NotLeader notLeaderOf(GroupId group, long term, Optional<PeerId> leader) {
        String known = leader.map(peer -> "; its leader is " + peer).orElse("; its leader is not known");
        int epoch = (int) Math.min(term, Integer.MAX_VALUE);
        return new NotLeader(
                "this member does not lead group " + group + " in term " + term + known,
                epoch,
                leader.map(PeerId::nodeId));
    }

    public static Refused overloaded(GroupId group, int entries, long bytes) {
        return new Refused(
                ErrorCode.OVERLOADED,
                "group " + group + ": too many entries are in flight (" + entries + " of " + bytes
                        + " bytes); send again later",
                Map.of("group", group.toString()));
    }

    public static Refused timeout(GroupId group, long millis) {
        return new Refused(
                ErrorCode.TIMEOUT,
                "no majority of group " + group + " responded within " + millis + " ms; the outcome is unknown",
                Map.of("group", group.toString(), "timeout_millis", Long.toString(millis)));
    }

    /** Returns the error of a leader that may have been deposed without knowing it. */
    public static Refused unconfirmed(GroupId group, long millis) {
        return new Refused(
                ErrorCode.LEADER_NOT_READY,
                "the leader of group " + group + " could not confirm its leadership: no majority responded within "
                        + millis + " ms",
                Map.of("group", group.toString(), "timeout_millis", Long.toString(millis)));
    }

    public static Refused unconfirmed(GroupId group, Throwable cause) {
        return refused(ErrorCode.LEADER_NOT_READY, group, "the leader could not confirm its leadership", cause);
    }

    /** Returns the error of a proposal that other members may apply although this one has failed. */
    public static Refused notApplied(GroupId group) {
        return new Refused(
                ErrorCode.TIMEOUT,
                "the member of group " + group + " stopped before it could respond; the outcome is unknown",
                Map.of("group", group.toString()));
    }

    private static Refused refused(ErrorCode code, GroupId group, String what, Throwable cause) {
        return new Refused(
                code,
                "group " + group + ": " + what + " (" + cause.getMessage() + ")",
                Map.of("group", group.toString()),
                cause);
    }

    private static Throwable unwrap(Throwable thrown) {
        Throwable cause = thrown;
        while (cause instanceof CompletionException || cause instanceof ExecutionException) {
            Throwable inner = cause.getCause();
            if (inner == null) {
                return cause;
            }
            cause = inner;
        }
        return cause;
    }
}
