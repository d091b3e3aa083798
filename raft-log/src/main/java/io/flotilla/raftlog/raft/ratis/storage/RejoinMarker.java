package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The marker file of a member that is rejoining its group as a learner with empty hard state (Raft dissertation, §3.8
 * and §4.2.1). A marked directory is not opened at startup, because it is unknown whether the leader already counts the
 * member as a voter, and from which point on.
 */
public final class RejoinMarker {
    private static final String MARK = "rejoining";

    /** The file's content, for an operator who finds it. No code reads it. */
    private static final String EXPLANATION = "This member of a Raft group is coming back without its log and vote.\n";

    private RejoinMarker() {}

    public static boolean exists(Path directory) {
        return Files.exists(directory.resolve(MARK));
    }

    /** Moves the group's remaining files aside and creates a new, marked directory. */
    public static void begin(GroupDirectories directories, GroupId group) throws IOException {
        Path directory = directories.of(group);
        if (exists(directory)) {
            // Left by an earlier attempt. It was never trusted, and keeping each one could fill the disk.
            directories.delete(group);
        }
        directories.setAside(group);
        DurableFiles.createDirectory(directory);
        DurableFiles.replace(directory.resolve(MARK), ByteBuffer.wrap(EXPLANATION.getBytes(StandardCharsets.UTF_8)));
    }

    /** Removes the marker, so that the directory is opened at startup. */
    public static void end(Path directory) throws IOException {
        GroupDirectories.syncNew(directory);
        Files.deleteIfExists(directory.resolve(MARK));
        DurableFiles.syncDirectory(directory);
    }

    public static void refuseUnfinished(GroupId group, Path directory) throws DamagedMember {
        if (exists(directory)) {
            throw new DamagedMember("the member of group " + group
                    + " was rejoining when the process ended, and it is not known whether it is a voter again."
                    + " It stays closed until it rejoins again");
        }
    }
}
