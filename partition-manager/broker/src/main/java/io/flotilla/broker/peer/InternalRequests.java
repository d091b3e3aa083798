package io.flotilla.broker.peer;

import com.google.protobuf.ByteString;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.store.CommandFormat;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;

/** Validates the fields that inter-broker requests have in common. */
public final class InternalRequests {
    private InternalRequests() {}

    public static GroupId groupOf(String id) {
        try {
            return new GroupId(UUID.fromString(id));
        } catch (IllegalArgumentException malformed) {
            throw new Refused(ErrorCode.INVALID_REQUEST, "'" + id + "' is not a Raft group id", Map.of(), malformed);
        }
    }

    public static PeerId peerOf(String id) {
        try {
            return new PeerId(id);
        } catch (IllegalArgumentException malformed) {
            throw new Refused(ErrorCode.INVALID_REQUEST, "the peer is malformed: " + malformed, Map.of(), malformed);
        }
    }

    public static UUID topicIdOf(String id) {
        try {
            return UUID.fromString(id);
        } catch (IllegalArgumentException malformed) {
            throw new Refused(ErrorCode.INVALID_REQUEST, "'" + id + "' is not a topic id", Map.of(), malformed);
        }
    }

    public static MetadataCommand commandOf(ByteString encoded) {
        try {
            return CommandFormat.decode(encoded.asReadOnlyByteBuffer());
        } catch (IOException undecodable) {
            throw new Refused(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "this broker's release does not understand the command: " + undecodable.getMessage()
                            + "; upgrade every broker",
                    Map.of(),
                    undecodable);
        }
    }
}
