package io.flotilla.raftlog.raft.ratis.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.raft.MemberOrigin;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyLogVotesTest {
    private record Member(MemberOrigin origin, boolean hasKnownLeader) implements EmptyLogVotes.Member {}

    @ParameterizedTest
    @CsvSource({
        "NEW, 0, UNKNOWN, 1, true, counted",
        "NEW, 0, UNKNOWN, 1, false, unchanged",
        "NEW, 0, NEW, 0, false, unchanged",
        "NEW, 0, RECREATED, 0, false, rejected",
        "UNKNOWN, 0, UNKNOWN, 1, true, unchanged",
        "RECREATED, 0, UNKNOWN, 1, true, rejected",
        "RECREATED, 0, NEW, 0, false, rejected",
        "RECREATED, 1, RECREATED, 1, true, unchanged"
    })
    void shouldTrustAnEmptyLogOnlyIfItsMemberIsNew(
            MemberOrigin voter,
            long voterTerm,
            MemberOrigin candidate,
            long candidateTerm,
            boolean hasKnownLeader,
            String expected) {
        var request = RequestVoteRequestProto.newBuilder()
                .setCandidateLastEntry(lastEntry(candidateTerm))
                .build();
        var granted = RequestVoteReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder().setSuccess(true))
                .setLastEntry(lastEntry(voterTerm))
                .build();

        var seen = EmptyLogVotes.received(
                new Member(candidate, hasKnownLeader), request, EmptyLogVotes.sent(new Member(voter, false), granted));

        assertThat(seen.equals(granted) ? "unchanged" : seen.getServerReply().getSuccess() ? "counted" : "rejected")
                .isEqualTo(expected);
    }

    private static TermIndexProto lastEntry(long term) {
        return TermIndexProto.newBuilder()
                .setTerm(term)
                .setIndex(term == 0 ? -1 : 7)
                .build();
    }
}
