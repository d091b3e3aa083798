package io.flotilla.raftlog.raft.ratis.election;

import io.flotilla.raftlog.raft.ratis.net.Message;
import io.flotilla.raftlog.raft.ratis.rpc.Responder;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * Handles the election requests that this server's members receive: RequestVote (Raft dissertation, §3.4), Pre-Vote
 * (§9.6) and TimeoutNow (§3.10).
 *
 * <p>Threading: thread-safe. The methods block on the member's lock and the disk.
 */
public final class RequestVoteHandler {
    private final Responder responder;
    private final FastFailover fastFailover;

    public RequestVoteHandler(Responder responder, FastFailover fastFailover) {
        this.responder = responder;
        this.fastFailover = fastFailover;
    }

    /** Lets Ratis decide a vote or a pre-vote, and responds once the vote is durable. */
    public void requestVote(RaftPeerId from, Message request) throws IOException {
        RequestVoteRequestProto vote = (RequestVoteRequestProto) request.part();
        RaftServer.Division member = responder.memberOf(from, request.group(), vote.getServerRequest());
        RequestVoteReplyProto decided = ((RaftServerProtocol) member).requestVote(vote);
        MessageLite reply = member.getStateMachine() instanceof EmptyLogVotes.Member voter
                ? EmptyLogVotes.sent(voter, decided)
                : decided;
        responder.reply(from, request, member, CompletableFuture.completedFuture(reply));
    }

    /** Responds to the pre-vote of a member that has lost its leader; see {@link FastFailover}. */
    public void fastFailoverPreVote(RaftPeerId from, Message request) throws IOException {
        RequestVoteRequestProto preVote = (RequestVoteRequestProto) request.part();
        RaftServer.Division member = responder.memberOf(from, request.group(), preVote.getServerRequest());
        MessageLite reply = fastFailover.handlePreVote(member, preVote);
        responder.reply(from, request, member, CompletableFuture.completedFuture(reply));
    }

    /** Starts an election at the request of a leader that is transferring its leadership. */
    public void timeoutNow(RaftPeerId from, Message request) throws IOException {
        StartLeaderElectionRequestProto start = (StartLeaderElectionRequestProto) request.part();
        RaftServer.Division member = responder.memberOf(from, request.group(), start.getServerRequest());
        MessageLite reply = ((RaftServerProtocol) member).startLeaderElection(start);
        responder.reply(from, request, member, CompletableFuture.completedFuture(reply));
    }
}
