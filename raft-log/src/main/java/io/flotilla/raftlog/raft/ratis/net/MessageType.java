package io.flotilla.raftlog.raft.ratis.net;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;

/**
 * The message types of the Raft port: AppendEntries, RequestVote, InstallSnapshot, ReadIndex, TimeoutNow and their
 * responses. The codes are part of the wire format and are never reused.
 */
public enum MessageType {
    APPEND(1, Lane.BULK, AppendEntriesRequestProto.parser()),
    APPEND_REPLY(2, Lane.BULK, AppendEntriesReplyProto.parser()),
    /** One empty AppendEntries request for each of many groups. */
    HEARTBEATS(3, Lane.URGENT, AppendEntriesRequestProto.parser()),
    /**
     * Responses to heartbeats, each with its own call id. It may cover only a part of one {@link #HEARTBEATS} message.
     */
    HEARTBEAT_REPLIES(4, Lane.URGENT, AppendEntriesReplyProto.parser()),
    VOTE(5, Lane.URGENT, RequestVoteRequestProto.parser()),
    VOTE_REPLY(6, Lane.URGENT, RequestVoteReplyProto.parser()),
    /** InstallSnapshot without data: the follower needs purged entries and must fetch a snapshot itself. */
    SNAPSHOT_NOTICE(7, Lane.URGENT, InstallSnapshotRequestProto.parser()),
    SNAPSHOT_NOTICE_REPLY(8, Lane.URGENT, InstallSnapshotReplyProto.parser()),
    READ_INDEX(9, Lane.URGENT, ReadIndexRequestProto.parser()),
    READ_INDEX_REPLY(10, Lane.URGENT, ReadIndexReplyProto.parser()),
    START_ELECTION(11, Lane.URGENT, StartLeaderElectionRequestProto.parser()),
    START_ELECTION_REPLY(12, Lane.URGENT, StartLeaderElectionReplyProto.parser()),
    /** An error text instead of an AppendEntries response. */
    APPEND_FAILED(13, Lane.BULK, StringValue.parser()),
    /** An error text instead of any other response. */
    FAILED(14, Lane.URGENT, StringValue.parser()),
    /** The pre-vote of fast failover: has the receiver lost the leader too, and would it vote for the sender? */
    LEADER_LOST(15, Lane.URGENT, RequestVoteRequestProto.parser()),
    LEADER_LOST_REPLY(16, Lane.URGENT, RequestVoteReplyProto.parser()),
    /** One heartbeat for all the groups that the sender lists. */
    HOST_HEARTBEAT(17, Lane.URGENT, BytesValue.parser()),
    HOST_HEARTBEAT_REPLY(18, Lane.URGENT, BytesValue.parser());

    /** The highest code that this release knows. */
    static final int CODE_MAX = values().length;

    /** The highest code of a peer that announces none: release 0.2.0. */
    static final int CODE_MAX_UNANNOUNCED = LEADER_LOST_REPLY.code;

    /** The most parts in a multi-group message. A parsed part takes far more memory than its bytes. */
    public static final int PARTS_MAX = 1024;

    private static final MessageType[] BY_CODE = new MessageType[values().length + 1];

    static {
        for (MessageType messageType : values()) {
            BY_CODE[messageType.code] = messageType;
        }
    }

    private final int code;
    private final Lane lane;

    @SuppressWarnings("ImmutableEnumChecker") // stateless, though its type does not say so
    private final Parser<? extends MessageLite> parser;

    MessageType(int code, Lane lane, Parser<? extends MessageLite> parser) {
        this.code = code;
        this.lane = lane;
        this.parser = parser;
    }

    static Optional<MessageType> ofCode(int code) {
        return code >= 1 && code < BY_CODE.length ? Optional.of(BY_CODE[code]) : Optional.empty();
    }

    int code() {
        return code;
    }

    public Lane lane() {
        return lane;
    }

    Parser<? extends MessageLite> parser() {
        return parser;
    }

    /** Returns whether a message of this type has parts for several groups. */
    public boolean isMultiGroup() {
        return this == HEARTBEATS || this == HEARTBEAT_REPLIES;
    }
}
