package io.flotilla.raftlog.raft.ratis.legacy;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the entries of a shared log into their members' own files, and deletes it. It can be repeated after a crash. */
public final class SharedLogImport {
    private static final Logger LOG = LoggerFactory.getLogger(SharedLogImport.class);

    private SharedLogImport() {}

    /**
     * Imports the log in a directory, which need not exist. No member may be open.
     *
     * @param spaceBytes the free space to use; one file of the log is moved at a time if that is more
     */
    public static void run(Path directory, List<OwnFiles> members, long spaceBytes) throws IOException {
        Map<Long, Replay> byIncarnation = new HashMap<>();
        for (OwnFiles own : members) {
            SharingMark.in(own.directory())
                    .ifPresent(mark -> byIncarnation.put(mark.incarnation(), new Replay(mark, own)));
        }
        if (!Files.isDirectory(directory)) {
            for (Replay replay : byIncarnation.values()) {
                replay.lose();
            }
            return;
        }
        Deque<SharedFile> files = new ArrayDeque<>();
        try {
            openAll(directory, files);
            LOG.info("importing the shared Raft log files={} members={}", files.size(), byIncarnation.size());
            for (SharedFile file : files) {
                file.scan((header, position) -> {
                    Replay replay = byIncarnation.get(header.incarnation());
                    if (replay != null) {
                        replay.take(header, file, position);
                    }
                });
            }
            move(files, byIncarnation.values(), spaceBytes);
        } finally {
            for (SharedFile file : files) {
                file.close();
            }
        }
        DurableFiles.deleteDirectory(directory);
    }

    private static void openAll(Path directory, Deque<SharedFile> opened) throws IOException {
        try (Stream<Path> paths = Files.list(directory)) {
            for (Path path : paths.sorted().toList()) {
                if (SharedFile.isOne(path)) {
                    opened.add(SharedFile.open(path));
                } else {
                    Files.delete(path); // a spare file, whose space may be needed now
                }
            }
        }
    }

    /** Deletes the files in their order, so that after a crash the remaining ones continue the own files. */
    private static void move(Deque<SharedFile> files, Collection<Replay> replays, long spaceBytes) throws IOException {
        for (Replay replay : replays) {
            replay.begin();
        }
        while (!files.isEmpty()) {
            List<SharedFile> oldest = oldestWithin(files, spaceBytes);
            for (Replay replay : replays) {
                replay.moveFrom(oldest);
            }
            for (SharedFile file : oldest) {
                file.delete();
                files.remove();
            }
        }
    }

    private static List<SharedFile> oldestWithin(Deque<SharedFile> files, long spaceBytes) {
        List<SharedFile> oldest = new ArrayList<>();
        long bytes = 0;
        for (SharedFile file : files) {
            bytes += file.bytes();
            if (bytes > spaceBytes && !oldest.isEmpty()) {
                break;
            }
            oldest.add(file);
        }
        return oldest;
    }

    /** @throws DamagedMember if entries of a member were in the shared log and have not come into its own files */
    public static void requireComplete(GroupId group, Path ownDirectory) throws IOException {
        if (SharingMark.isLostIn(ownDirectory) || SharingMark.in(ownDirectory).isPresent()) {
            throw new DamagedMember(
                    "entries of group " + group + " were lost from the shared Raft log, and this member may have"
                            + " acknowledged them. It stays closed, since it could vote for a history without them");
        }
    }
}
