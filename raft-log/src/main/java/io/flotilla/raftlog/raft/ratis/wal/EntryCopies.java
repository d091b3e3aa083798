package io.flotilla.raftlog.raft.ratis.wal;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Copies small entries that stay on the heap. The fields of a received entry are slices of its frame, so keeping the
 * entry would keep megabytes.
 */
final class EntryCopies {
    private EntryCopies() {}

    static LogEntryProto of(LogEntryProto entry) {
        try {
            return LogEntryProto.parseFrom(entry.toByteArray());
        } catch (InvalidProtocolBufferException impossible) {
            throw new AssertionError("entry " + entry.getIndex() + " cannot be parsed from its own bytes", impossible);
        }
    }
}
