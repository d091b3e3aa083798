package io.flotilla.raftlog.raft.ratis.net;

import java.util.List;
import java.util.UUID;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * One message from one server to another.
 *
 * @param parts immutable Ratis protobuf messages of the class that the type specifies: one, or for heartbeats one per
 *     group
 */
public record Message(Envelope envelope, List<MessageLite> parts) {
    /** The group id of a message that has parts for several groups. */
    public static final UUID MULTI_GROUP = new UUID(0, 0);

    /** The most bytes of entries in one AppendEntries request. A single larger entry is sent alone. */
    public static final int BATCH_BYTES_MAX = 1024 * 1024;

    public Message {
        parts = List.copyOf(parts);
    }

    /**
     * The fields that are known without parsing the content.
     *
     * @param group the message's group, or {@link #MULTI_GROUP}
     * @param call the correlation id of a request and its response; chosen by the requester, and unique there
     */
    public record Envelope(MessageType kind, UUID group, long call) {}

    public static Message of(MessageType messageType, UUID group, long call, MessageLite part) {
        return new Message(new Envelope(messageType, group, call), List.of(part));
    }

    /** Returns a message between hosts, which belongs to no group. */
    public static Message ofHost(MessageType messageType, MessageLite content) {
        return of(messageType, MULTI_GROUP, 0, content);
    }

    public static Message multiGroup(MessageType messageType, long call, List<? extends MessageLite> parts) {
        return new Message(new Envelope(messageType, MULTI_GROUP, call), List.copyOf(parts));
    }

    public MessageType kind() {
        return envelope.kind();
    }

    public UUID group() {
        return envelope.group();
    }

    public long call() {
        return envelope.call();
    }

    /** Returns the only part of a single-group message. */
    public MessageLite part() {
        return parts.get(0);
    }
}
