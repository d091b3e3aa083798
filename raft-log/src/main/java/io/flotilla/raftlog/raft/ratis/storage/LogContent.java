package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ratis.files.LogFile;
import io.flotilla.raftlog.raft.ratis.files.LogFileReader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The result of reading every byte of a closed member's Raft log. Ratis loads a file as far as it is readable and
 * truncates the rest, so entries that are missing before the end of the newest file must be detected first.
 */
final class LogContent {
    static final LogContent NONE = new LogContent(List.of(), Set.of());

    private final List<LogFile> files;
    private final Set<Long> wanted;
    private final Map<Long, Long> terms = new HashMap<>();
    private final Map<Long, Integer> checksums = new HashMap<>();
    private LogPosition last = LogPosition.NONE;

    private LogContent(List<LogFile> files, Set<Long> wanted) {
        this.files = files;
        this.wanted = wanted;
    }

    /**
     * @param current the directory of the log's files
     * @param wanted the indexes for which {@link #termAt} and {@link #checksumAt} will be called
     * @throws DamagedMember if entries are missing before the end of the newest file, are out of order, or belong to
     *     another group
     */
    static LogContent read(GroupId group, Path current, int entryBytesMax, Set<Long> wanted) throws IOException {
        LogContent content = new LogContent(LogFile.in(current), wanted);
        LogFile before = null;
        for (LogFile file : content.files) {
            if (before != null && (before.isOpen() || before.last() + 1 != file.first())) {
                throw damaged(group, "has a gap after " + before.path().getFileName());
            }
            if (content.last.isNone()) {
                content.last = new LogPosition(0, file.first() - 1);
            }
            content.readFile(group, file, entryBytesMax);
            before = file;
        }
        return content;
    }

    private void readFile(GroupId group, LogFile file, int entryBytesMax) throws IOException {
        boolean[] strange = new boolean[1];
        boolean[] ofOthers = new boolean[1];
        LogFileReader.read(group, file.path(), entryBytesMax, (term, index, bytes, offset, length, foreign) -> {
            ofOthers[0] = foreign;
            strange[0] = index != last.index() + 1 || term < last.term() || term <= 0;
            if (strange[0] || foreign) {
                return false;
            }
            last = new LogPosition(term, index);
            if (wanted.contains(index)) {
                terms.put(index, term);
                checksums.put(index, Crc32c.of(bytes, offset, length));
            }
            return file.isOpen() || index < file.last();
        });
        if (ofOthers[0]) {
            throw damaged(
                    group, "holds entries of another group in " + file.path().getFileName());
        }
        if (strange[0]) {
            throw damaged(group, "holds entries in " + file.path().getFileName() + " that do not follow " + last);
        }
        if (!file.isOpen() && last.index() != file.last()) {
            throw damaged(
                    group,
                    "ends at index " + last.index() + " within " + file.path().getFileName());
        }
    }

    /**
     * Reads one closed file of a log that may be in use.
     *
     * @return whether all its entries are present and belong to the group; true if the file was purged
     */
    static boolean isIntact(GroupId group, LogFile file, int entryBytesMax) throws IOException {
        long[] next = {file.first()};
        try {
            LogFileReader.read(group, file.path(), entryBytesMax, (term, index, bytes, offset, length, foreign) -> {
                boolean follows = index == next[0] && !foreign;
                next[0] += follows ? 1 : 0;
                return follows && index < file.last();
            });
        } catch (NoSuchFileException purged) {
            return true;
        }
        return next[0] == file.last() + 1;
    }

    List<LogFile> files() {
        return files;
    }

    /** Returns the position of the last entry; for an empty log, term 0 and the index before the first file's. */
    LogPosition last() {
        return last;
    }

    /** Returns the term of a wanted entry; empty if it is not in the log. */
    OptionalLong termAt(long index) {
        Long term = terms.get(index);
        return term == null ? OptionalLong.empty() : OptionalLong.of(term);
    }

    /** Returns the CRC-32C of a wanted entry; empty if it is not in the log. */
    OptionalInt checksumAt(long index) {
        Integer checksum = checksums.get(index);
        return checksum == null ? OptionalInt.empty() : OptionalInt.of(checksum);
    }

    private static DamagedMember damaged(GroupId group, String found) {
        return new DamagedMember("the Raft log of group " + group + " " + found
                + ": entries were lost or changed on the disk, and this member may have acknowledged them. It stays"
                + " closed, since it could vote for a history without them");
    }
}
