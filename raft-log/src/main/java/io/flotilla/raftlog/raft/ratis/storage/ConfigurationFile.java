package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * A summary of {@code raft-meta.conf}, in which Ratis stores the log entry of the latest committed configuration.
 *
 * @param position the position of that entry; term 0 if the configuration did not come from the log, like the initial
 *     one at index 0
 * @param crc the CRC-32C of the file
 */
record ConfigurationFile(LogPosition position, int crc) {
    /** Reads the file; empty if it lists no peers or is not in Ratis's encoding. */
    static Optional<ConfigurationFile> read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(bytes);
            if (!namesPeers(entry) || !Arrays.equals(entry.toByteArray(), bytes)) {
                return Optional.empty();
            }
            return Optional.of(new ConfigurationFile(
                    new LogPosition(entry.getTerm(), entry.getIndex()), Crc32c.of(bytes, 0, bytes.length)));
        } catch (InvalidProtocolBufferException damaged) {
            return Optional.empty();
        }
    }

    private static boolean namesPeers(LogEntryProto entry) {
        return entry.hasConfigurationEntry()
                && entry.getConfigurationEntry().getPeersCount() > 0
                && entry.getConfigurationEntry().getPeersList().stream()
                        .noneMatch(peer ->
                                peer.getId().isEmpty() || peer.getAddress().isEmpty());
    }
}
