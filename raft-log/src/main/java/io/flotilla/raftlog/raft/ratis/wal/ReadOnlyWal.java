package io.flotilla.raftlog.raft.ratis.wal;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Sideloader;
import io.flotilla.raftlog.raft.StoredLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** Reads the write-ahead log in a directory as a start would recover it, but repairs nothing. */
public record ReadOnlyWal(Path directory) implements StoredLog {
    @Override
    public void read(GroupId group, LogPosition after, Sideloader sideloader, Visitor visitor) throws IOException {
        Manifest manifest = new ManifestFiles(directory).readNewest();
        try (WalFiles files = WalFiles.openReadOnly(directory, manifest.firstFile())) {
            Members members = new Members(manifest);
            Recovery.run(manifest, files, members, new WatermarkFile(directory).read());
            MemberState member =
                    members.of(group).orElseThrow(() -> new IOException(directory + " has no group " + group));
            if (after.isNone() ? member.start() > 0 : member.termAt(after.index()) != after.term()) {
                throw new IOException("the log in " + directory + " does not continue from " + after);
            }
            for (MemberState.Entry entry : member.select(after.index() + 1, member.end(), slot -> true)) {
                Slot slot = entry.slot();
                if (slot.isLost()) {
                    throw new IOException("entry " + entry.index() + " in " + directory + " is damaged");
                }
                LogEntryProto stored = LogEntryProto.parseFrom(files.read(slot.position, slot.bytes, slot.crc));
                if (stored.hasStateMachineLogEntry()) {
                    ByteBuffer data = Sideloading.dataOf(stored);
                    visitor.entry(
                            new LogPosition(slot.term, entry.index()),
                            slot.pointer == null ? data : sideloader.read(data),
                            entry.index() <= member.committed());
                }
            }
            if (member.isDamaged()) {
                throw new IOException("the log in " + directory + " has lost writes");
            }
        }
    }
}
