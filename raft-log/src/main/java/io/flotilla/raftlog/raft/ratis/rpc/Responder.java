package io.flotilla.raftlog.raft.ratis.rpc;

import io.flotilla.raftlog.raft.ratis.net.Message;
import io.flotilla.raftlog.raft.ratis.net.MessageType;
import io.flotilla.raftlog.raft.ratis.net.RejectionCounter;
import io.flotilla.raftlog.raft.ratis.net.RejectionCounter.Reason;
import io.flotilla.raftlog.raft.ratis.net.Wire;
import io.flotilla.raftlog.raft.ratis.storage.HardStateCheck;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;
import org.apache.ratis.util.LifeCycle;

/**
 * The steps that all handlers of inbound requests share: finding the addressed member, and sending a response or an
 * error. A response is sent only after the member's term and vote are durable (Raft dissertation, §3.8).
 *
 * <p>The handlers rely on an undocumented fact: a {@link RaftServer.Division} is a {@code RaftServerProtocol} and a
 * {@code RaftServerAsynchronousProtocol}.
 *
 * <p>Threading: thread-safe.
 */
public final class Responder {
    /** Handles one request on a thread that may block, and responds through the responder. */
    @FunctionalInterface
    public interface Handler {
        void handle(RaftPeerId from, Message request) throws IOException;
    }

    private final RaftServer server;
    private final Wire wire;
    private final RejectionCounter rejectionCounter;
    private final Consumer<UUID> unknownGroup;

    /** @param unknownGroup notified of each request for a group that has no local member */
    public Responder(RaftServer server, Wire wire, RejectionCounter rejectionCounter, Consumer<UUID> unknownGroup) {
        this.server = server;
        this.wire = wire;
        this.rejectionCounter = rejectionCounter;
        this.unknownGroup = unknownGroup;
    }

    /** Runs a handler, and sends an error if it throws. */
    public void handleOrReject(RaftPeerId from, Message request, Handler handler) {
        try {
            handler.handle(from, request);
        } catch (IOException
                | RuntimeException
                | Error failure) { // or an InstallSnapshot would stay in progress forever
            reject(from, request, failure);
        }
    }

    /**
     * Returns the member that a request addresses. The sender need not be in the member's configuration: a leader may
     * have been added by an entry that the member lacks and that only this leader can send (Raft dissertation, §4.1).
     * The inbox has already dropped all other requests from unknown peers.
     *
     * @throws IOException if the member is not running, or the request names another sender
     */
    public RaftServer.Division memberOf(RaftPeerId from, UUID group, RaftRpcRequestProto request) throws IOException {
        RaftServer.Division member;
        try {
            member = server.getDivision(RaftGroupId.valueOf(group));
        } catch (GroupMismatchException unknown) {
            unknownGroup.accept(group);
            rejectionCounter.record(Reason.UNKNOWN_GROUP, from, "group " + group);
            throw unknown;
        }
        if (!from.toString().equals(request.getRequestorId().toStringUtf8())) {
            rejectionCounter.record(
                    Reason.WRONG_NAME, from, "as " + request.getRequestorId().toStringUtf8());
            throw new IOException("the request names another sender");
        }
        LifeCycle.State state = member.getInfo().getLifeCycleState();
        if (!LifeCycle.States.STARTING_OR_RUNNING.contains(state)) {
            // Ratis would reject it too, but log an error for each group of a broker that starts or stops.
            throw new ServerNotReadyException("the member of group " + group + " is " + state);
        }
        return member;
    }

    /** Sends the response when it is complete and the member's hard state is durable. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback handles the result
    public void reply(
            RaftPeerId from,
            Message request,
            RaftServer.Division member,
            CompletableFuture<? extends MessageLite> response) {
        response.whenComplete((reply, failure) -> {
            if (failure != null) {
                reject(from, request, failure);
            } else if (isDurable(member)) {
                wire.send(from, Message.of(responseTypeOf(request.kind()), request.group(), request.call(), reply));
            }
        });
    }

    private static MessageType responseTypeOf(MessageType request) {
        return switch (request) {
            case APPEND -> MessageType.APPEND_REPLY;
            case VOTE -> MessageType.VOTE_REPLY;
            case SNAPSHOT_NOTICE -> MessageType.SNAPSHOT_NOTICE_REPLY;
            case READ_INDEX -> MessageType.READ_INDEX_REPLY;
            case START_ELECTION -> MessageType.START_ELECTION_REPLY;
            case LEADER_LOST -> MessageType.LEADER_LOST_REPLY;
            default -> throw new IllegalArgumentException(request + " is not a request that has a response");
        };
    }

    /** Returns whether the member's hard state is durable, so that a response may be sent. If not, it is stopping. */
    public boolean isDurable(RaftServer.Division member) {
        try {
            HardStateCheck.requireDurable(member);
            return true;
        } catch (IOException failure) {
            return false;
        }
    }

    /** Sends an error instead of a response. */
    public void reject(RaftPeerId from, Message request, Throwable failure) {
        MessageType messageType = request.kind() == MessageType.APPEND ? MessageType.APPEND_FAILED : MessageType.FAILED;
        wire.send(from, Message.of(messageType, request.group(), request.call(), StringValue.of(failure.toString())));
    }

    /** Counts and rejects a request for which no thread is available. */
    public void rejectOverloaded(RaftPeerId from, Message request) {
        rejectionCounter.record(Reason.OVERLOADED, from, request.kind() + " of group " + request.group());
        reject(from, request, new IOException("too many requests are waiting"));
    }
}
