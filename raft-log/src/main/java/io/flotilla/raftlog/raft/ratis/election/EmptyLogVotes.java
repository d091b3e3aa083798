package io.flotilla.raftlog.raft.ratis.election;

import io.flotilla.raftlog.raft.MemberOrigin;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;

/**
 * Decides whether the vote of a member with an empty log counts (ADR 0006). Ratis ignores such a vote if the candidate knows of a
 * committed entry, and counts it otherwise. It always counts a response without a last entry, so that is what a new member sends.
 *
 * <p>Threading: thread-safe.
 */
public final class EmptyLogVotes {
    private static final TermIndexProto EMPTY_LOG =
            TermIndexProto.newBuilder().setIndex(-1).build();

    /** The state machine of a member. */
    public interface Member {
        MemberOrigin origin();

        /** Returns whether the member has led or followed since it was opened. */
        boolean hasKnownLeader();
    }

    private EmptyLogVotes() {}

    /** Returns the response that a voter sends instead of Ratis's. */
    static RequestVoteReplyProto sent(Member voter, RequestVoteReplyProto response) {
        if (response.getLastEntry().getTerm() > 0) {
            return response;
        }
        return switch (voter.origin()) {
            case NEW -> response.toBuilder().clearLastEntry().build();
            case RECREATED -> rejected(response);
            case UNKNOWN -> response;
        };
    }

    /** Returns the response that Ratis gets to see in a candidate. */
    public static RequestVoteReplyProto received(
            Member candidate, RequestVoteRequestProto request, RequestVoteReplyProto response) {
        if (candidate.origin() == MemberOrigin.RECREATED
                && request.getCandidateLastEntry().getTerm() <= 0) {
            return rejected(response);
        }
        // A broker that was down may have missed the voter's claim, and the voter's restored disk lacks it too.
        return response.hasLastEntry() || candidate.hasKnownLeader()
                ? response
                : response.toBuilder().setLastEntry(EMPTY_LOG).build();
    }

    private static RequestVoteReplyProto rejected(RequestVoteReplyProto response) {
        return response.toBuilder()
                .setServerReply(response.getServerReply().toBuilder().setSuccess(false))
                .build();
    }
}
