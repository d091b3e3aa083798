package io.flotilla.raftlog.raft.ratis.follower;

import io.flotilla.raftlog.raft.ratis.history.HistoryCheck;
import io.flotilla.raftlog.raft.ratis.net.Message;
import io.flotilla.raftlog.raft.ratis.rpc.Responder;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * Handles the InstallSnapshot requests that this server's members receive (Raft dissertation, §5.1), one per group at a
 * time. A request carries no data; Ratis passes it on to the {@link InstallSnapshotFetcher}.
 *
 * <p>Threading: thread-safe; never blocks its caller.
 */
public final class InstallSnapshotHandler {
    private record Received(RaftPeerId from, Message request) {}

    private final Responder responder;
    private final Executor blocking;
    private final InstallSnapshotQueue<Received> queue = new InstallSnapshotQueue<>();

    /** @param blocking runs tasks that may block on a member's lock or the disk */
    public InstallSnapshotHandler(Responder responder, Executor blocking) {
        this.responder = responder;
        this.blocking = blocking;
    }

    /** Queues a request. The response is sent later, unless a newer request replaces this one. */
    public void installSnapshot(RaftPeerId from, Message request) {
        UUID group = request.group();
        Received first = new Received(from, request);
        if (!queue.begin(group, first)) {
            return;
        }
        try {
            blocking.execute(() -> {
                Optional<Received> next = Optional.of(first);
                while (next.isPresent()) {
                    responder.handleOrReject(next.get().from(), next.get().request(), this::passToRatis);
                    next = queue.next(group);
                }
            });
        } catch (RejectedExecutionException | Error full) { // for example, no thread could start
            Optional<Received> dropped = Optional.of(first);
            while (dropped.isPresent()) {
                responder.rejectOverloaded(dropped.get().from(), dropped.get().request());
                dropped = queue.next(group);
            }
        }
    }

    private void passToRatis(RaftPeerId from, Message request) throws IOException {
        InstallSnapshotRequestProto install = (InstallSnapshotRequestProto) request.part();
        RaftServer.Division member = responder.memberOf(from, request.group(), install.getServerRequest());
        MemberStartedCheck.require(member);
        HistoryCheck.of(member).verify(install.getServerRequest(), install.getLeaderTerm());
        MessageLite reply = ((RaftServerProtocol) member).installSnapshot(install);
        responder.reply(from, request, member, CompletableFuture.completedFuture(reply));
    }
}
