package io.flotilla.simulation.network;

import io.flotilla.raftlog.raft.ratis.net.Message;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** Finds the Raft group to which a part of a message belongs. */
final class MessageGroups {
    private MessageGroups() {}

    static UUID groupOf(Message message, MessageLite part) {
        if (!message.kind().isMultiGroup()) {
            return message.group();
        }
        ByteString id = part instanceof AppendEntriesRequestProto request
                ? request.getServerRequest().getRaftGroupId().getId()
                : ((AppendEntriesReplyProto) part)
                        .getServerReply()
                        .getRaftGroupId()
                        .getId();
        return RaftGroupId.valueOf(id).getUuid();
    }
}
