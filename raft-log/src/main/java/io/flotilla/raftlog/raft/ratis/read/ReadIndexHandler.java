package io.flotilla.raftlog.raft.ratis.read;

import io.flotilla.raftlog.raft.ratis.net.Message;
import io.flotilla.raftlog.raft.ratis.rpc.Responder;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;

/**
 * Handles the ReadIndex requests that other members send to a local leader (Raft dissertation, §6.4). Ratis sends one
 * if a member steps down during a read. The leader's own reads go through the {@link ReadIndexBarrier}.
 *
 * <p>Threading: thread-safe; may block on the member's lock and the disk.
 */
public final class ReadIndexHandler {
    private final Responder responder;

    public ReadIndexHandler(Responder responder) {
        this.responder = responder;
    }

    public void readIndex(RaftPeerId from, Message request) throws IOException {
        ReadIndexRequestProto read = (ReadIndexRequestProto) request.part();
        RaftServer.Division member = responder.memberOf(from, request.group(), read.getServerRequest());
        responder.reply(from, request, member, ((RaftServerAsynchronousProtocol) member).readIndexAsync(read));
    }
}
