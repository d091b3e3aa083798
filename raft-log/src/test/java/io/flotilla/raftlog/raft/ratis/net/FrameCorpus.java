package io.flotilla.raftlog.raft.ratis.net;

import io.flotilla.raftlog.raft.ratis.liveness.HostHeartbeat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;

/** One valid frame of each message type, as input for mutation. */
final class FrameCorpus {
    static final UUID GROUP = new UUID(7, 7);

    private static final int ENTRY_BYTES = 200;
    private static final int LENGTH_AT = 4;
    private static final int CONTENT_CRC_AT = 32;
    private static final int HEADER_CRC_AT = 36;

    private FrameCorpus() {}

    /** The greeting with which a peer begins. */
    static byte[] hello(String realm, RaftPeerId from, RaftPeerId to, Lane lane) {
        byte[] content = new Hello(realm, from, to, lane).encoded();
        ByteBuf frame = Unpooled.buffer();
        FrameHeader.control(FrameHeader.Control.HELLO, content).write(frame);
        frame.writeBytes(content);
        return bytes(frame);
    }

    /** All frames that a lane carries. */
    static List<byte[]> frames(Lane lane, RaftPeerId from, RaftPeerId to) {
        List<byte[]> frames = new ArrayList<>();
        for (MessageType messageType : MessageType.values()) {
            if (messageType.lane() == lane) {
                frames.add(frame(message(messageType, from, to)));
            }
        }
        ByteBuf ping = Unpooled.buffer();
        FrameHeader.control(FrameHeader.Control.PING, new byte[0]).write(ping);
        frames.add(bytes(ping));
        return frames;
    }

    static byte[] frame(Message message) {
        ByteBuf frame = Unpooled.buffer(MessageCodec.frameBytes(message));
        try {
            MessageCodec.encode(message, frame);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return bytes(frame);
    }

    /** The bytes with the checksums that their sender would have given them, if they hold a header. */
    static byte[] sealed(byte[] bytes) {
        if (bytes.length < FrameHeader.BYTES) {
            return bytes;
        }
        byte[] sealed = bytes.clone();
        ByteBuffer frame = ByteBuffer.wrap(sealed);
        int length = frame.getInt(LENGTH_AT);
        if (length >= 0 && length <= sealed.length - FrameHeader.BYTES) {
            frame.putInt(CONTENT_CRC_AT, crcOf(sealed, FrameHeader.BYTES, length));
        }
        frame.putInt(HEADER_CRC_AT, crcOf(sealed, 0, HEADER_CRC_AT));
        return sealed;
    }

    private static int crcOf(byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }

    private static byte[] bytes(ByteBuf buffer) {
        try {
            byte[] bytes = new byte[buffer.readableBytes()];
            buffer.readBytes(bytes);
            return bytes;
        } finally {
            buffer.release();
        }
    }

    static Message message(MessageType messageType, RaftPeerId from, RaftPeerId to) {
        MessageLite part = part(messageType, from, to);
        return messageType.isMultiGroup()
                ? Message.multiGroup(messageType, 3, List.of(part, part, part))
                : Message.of(messageType, GROUP, 3, part);
    }

    private static MessageLite part(MessageType messageType, RaftPeerId from, RaftPeerId to) {
        RaftGroupIdProto group = RaftGroupIdProto.newBuilder()
                .setId(RaftGroupId.valueOf(GROUP).toByteString())
                .build();
        RaftRpcRequestProto request = RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(from.toString()))
                .setReplyId(ByteString.copyFromUtf8(to.toString()))
                .setRaftGroupId(group)
                .setCallId(3)
                .build();
        RaftRpcReplyProto reply = RaftRpcReplyProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(to.toString()))
                .setReplyId(ByteString.copyFromUtf8(from.toString()))
                .setRaftGroupId(group)
                .setCallId(3)
                .setSuccess(true)
                .build();
        TermIndexProto last = TermIndexProto.newBuilder().setTerm(4).setIndex(5).build();
        return switch (messageType) {
            case APPEND ->
                append(request, last).addEntries(entry(6)).addEntries(entry(7)).build();
            case HEARTBEATS -> append(request, last).build();
            case APPEND_REPLY, HEARTBEAT_REPLIES ->
                AppendEntriesReplyProto.newBuilder()
                        .setServerReply(reply)
                        .setTerm(4)
                        .setNextIndex(8)
                        .setMatchIndex(7)
                        .build();
            case VOTE, LEADER_LOST ->
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(request)
                        .setCandidateTerm(5)
                        .setCandidateLastEntry(last)
                        .build();
            case VOTE_REPLY, LEADER_LOST_REPLY ->
                RequestVoteReplyProto.newBuilder()
                        .setServerReply(reply)
                        .setTerm(5)
                        .build();
            case SNAPSHOT_NOTICE ->
                InstallSnapshotRequestProto.newBuilder()
                        .setServerRequest(request)
                        .setLeaderTerm(5)
                        .setNotification(InstallSnapshotRequestProto.NotificationProto.newBuilder()
                                .setFirstAvailableTermIndex(last))
                        .build();
            case SNAPSHOT_NOTICE_REPLY ->
                InstallSnapshotReplyProto.newBuilder()
                        .setServerReply(reply)
                        .setTerm(5)
                        .build();
            case READ_INDEX ->
                ReadIndexRequestProto.newBuilder().setServerRequest(request).build();
            case READ_INDEX_REPLY ->
                ReadIndexReplyProto.newBuilder().setServerReply(reply).build();
            case START_ELECTION ->
                StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(request)
                        .setLeaderLastEntry(last)
                        .build();
            case START_ELECTION_REPLY ->
                StartLeaderElectionReplyProto.newBuilder().setServerReply(reply).build();
            case HOST_HEARTBEAT -> new HostHeartbeat(3, Optional.of(Map.of(GROUP, 4L))).encode();
            case HOST_HEARTBEAT_REPLY -> new HostHeartbeat.Reply(3, Set.of(GROUP)).encode();
            case APPEND_FAILED, FAILED -> StringValue.of("no");
        };
    }

    /** An AppendEntries request with one entry of random bytes. */
    static Message append(Random random, int entryBytes) {
        byte[] data = new byte[entryBytes];
        random.nextBytes(data);
        LogEntryProto.Builder entry = entry(6).toBuilder();
        entry.getStateMachineLogEntryBuilder().setLogData(ByteString.copyFrom(data));
        return Message.of(
                MessageType.APPEND,
                GROUP,
                random.nextLong(),
                AppendEntriesRequestProto.newBuilder()
                        .addEntries(entry)
                        .setLeaderCommit(5)
                        .build());
    }

    private static AppendEntriesRequestProto.Builder append(RaftRpcRequestProto request, TermIndexProto previous) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(request)
                .setLeaderTerm(4)
                .setPreviousLog(previous)
                .setLeaderCommit(5);
    }

    private static LogEntryProto entry(long index) {
        return LogEntryProto.newBuilder()
                .setTerm(4)
                .setIndex(index)
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(new byte[ENTRY_BYTES])))
                .build();
    }
}
