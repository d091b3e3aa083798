package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.files.LogFile;
import io.flotilla.raftlog.raft.ratis.files.LogFileReader;
import io.flotilla.raftlog.raft.ratis.mapping.RatisProfile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** Reads the Raft log of a group that is not open, for external checkers such as the chaos suite's. */
public final class OfflineLogReader {
    private OfflineLogReader() {}

    /**
     * One log entry, which is not necessarily committed.
     *
     * @param proposal the proposed bytes; empty for Raft's own entries
     */
    public record Entry(LogPosition position, Optional<ByteBuffer> proposal) {}

    /** Returns the directory of a group's log within a broker's Raft directory. */
    public static Path directoryOf(Path raftDirectory, GroupId group) {
        return GroupDirectories.current(raftDirectory.resolve(group.toString()));
    }

    /**
     * Returns all entries in index order, without gaps. Reading stops at a torn last write. The group is assumed to use
     * the default maximum entry size.
     *
     * @param directory holds the log's files, or copies of them
     * @throws DamagedMember if the files are not contiguous, a closed file is incomplete, an open file has valid
     *     entries after a corrupt one, or the entries belong to another group
     * @throws IOException if a file cannot be read
     */
    public static List<Entry> in(GroupId group, Path directory) throws IOException {
        int entryBytesMax = RatisProfile.appendBytesMax(RaftSettings.in(directory));
        List<LogFile> files =
                LogContent.read(group, directory, entryBytesMax, Set.of()).files();
        List<Entry> entries = new ArrayList<>();
        for (LogFile file : files) {
            byte[] bytes = Files.readAllBytes(file.path());
            int end = LogFileReader.read(group, bytes, entryBytesMax, (term, index, in, offset, length, foreign) -> {
                entries.add(entryOf(in, offset, length));
                return true;
            });
            int more = LogFileReader.nextEntry(bytes, end, entryBytesMax);
            if (more >= 0) {
                throw new DamagedMember(
                        "the file " + file.path() + " of the Raft log of group " + group + " is damaged at byte " + end
                                + ": a crash cannot have caused this, since a complete entry follows at byte " + more);
            }
        }
        return List.copyOf(entries);
    }

    private static Entry entryOf(byte[] bytes, int offset, int length) throws IOException {
        LogEntryProto entry = LogEntryProto.parser().parseFrom(bytes, offset, length);
        Optional<ByteBuffer> proposal = entry.hasStateMachineLogEntry()
                ? Optional.of(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer())
                : Optional.empty();
        return new Entry(new LogPosition(entry.getTerm(), entry.getIndex()), proposal);
    }
}
