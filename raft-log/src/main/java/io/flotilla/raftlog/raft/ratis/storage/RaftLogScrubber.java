package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.ratis.files.LogFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongPredicate;

/**
 * Verifies the closed files of a running member's log. The open file's entries are on the heap, and it is verified at
 * the next start.
 */
public final class RaftLogScrubber {
    private RaftLogScrubber() {}

    /**
     * @param current the directory of the log's files
     * @param mayBeTruncating whether entries up to an index may be subject to a truncation in progress
     * @throws DamagedMember if a closed file does not hold the entries that its name specifies
     */
    public static void verify(GroupId group, Path current, int entryBytesMax, LongPredicate mayBeTruncating)
            throws IOException {
        for (LogFile file : LogFile.in(current)) {
            if (file.isOpen() || LogContent.isIntact(group, file, entryBytesMax)) {
                continue;
            }
            // It may have been purged or truncated during the read. A truncation is announced first, so check it last.
            if (Files.exists(file.path()) && !mayBeTruncating.test(file.last())) {
                throw new DamagedMember("the file " + file.path() + " of the Raft log of group " + group
                        + " is damaged: entries in it cannot be read any more. This member stops,"
                        + " since it could not replicate them or read them at its next start");
            }
        }
    }
}
