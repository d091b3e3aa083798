package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.io.Quarantine;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.ratis.files.LogFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The layout of the Raft directory, with one directory per group and the quarantine:
 *
 * <pre>
 * &lt;directory&gt;/&lt;group id&gt;/guard                        the {@link HardStateWatermark}; not Ratis's
 * &lt;directory&gt;/&lt;group id&gt;/rejoining                    see {@link RejoinMarker}
 * &lt;directory&gt;/&lt;group id&gt;/removing                     see {@link RemovalMarker}
 * &lt;directory&gt;/&lt;group id&gt;/current/raft-meta            term and vote
 * &lt;directory&gt;/&lt;group id&gt;/current/raft-meta.conf       latest committed configuration, or the initial one
 * &lt;directory&gt;/&lt;group id&gt;/current/log_&lt;first&gt;-&lt;last&gt;   closed file of the log
 * &lt;directory&gt;/&lt;group id&gt;/current/log_inprogress_&lt;first&gt;
 * &lt;directory&gt;/&lt;group id&gt;/current/shared-&lt;incarnation&gt; from 0.2.0: the log continues in the shared log
 * &lt;directory&gt;/shared                                  from 0.2.0: the shared log
 * &lt;directory&gt;/wal                                     the write-ahead log of members without a directory
 * &lt;directory&gt;/quarantine/&lt;group id&gt;                   never opened; kept for an operator
 * &lt;directory&gt;/&lt;group id&gt;.founding                     see {@link QuorumLossRecovery}
 * &lt;directory&gt;/&lt;group id&gt;.gone                         being deleted
 * &lt;directory&gt;/../quarantine/raft/&lt;group id&gt;-&lt;time&gt;   the old files of a member that rejoined
 * </pre>
 */
public final class GroupDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(GroupDirectories.class);
    private static final String QUARANTINE = "quarantine";
    private static final String CURRENT = "current";
    private static final String META = "raft-meta";
    private static final String CONFIGURATION = "raft-meta.conf";
    private static final String GONE = ".gone";
    private static final Path SET_ASIDE = Path.of("quarantine", "raft");

    private final Path directory;
    private final Path quarantine;

    public GroupDirectories(Path directory) throws IOException {
        this.directory = directory;
        this.quarantine = directory.resolve(QUARANTINE);
        Files.createDirectories(directory);
    }

    public Path directory() {
        return directory;
    }

    public Path of(GroupId group) {
        return directory.resolve(group.toString());
    }

    /** Returns the directory that holds a group's log, term and vote. */
    public static Path current(Path groupDirectory) {
        return groupDirectory.resolve(CURRENT);
    }

    public boolean exists(GroupId group) {
        return Files.isDirectory(of(group));
    }

    public List<GroupId> groups() throws IOException {
        List<GroupId> groups = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            entries.filter(Files::isDirectory)
                    .map(GroupDirectories::idOf)
                    .flatMap(Optional::stream)
                    .forEach(groups::add);
        }
        groups.sort(Comparator.comparing(GroupId::value));
        return groups;
    }

    /**
     * Returns whether a crash interrupted the group's creation. Such a member knows no peers, so it has never voted.
     */
    public boolean isUnfinished(GroupId group) throws IOException {
        Path current = current(of(group));
        if (HardStateWatermarkFile.exists(of(group))) {
            return false;
        }
        if (!Files.isDirectory(current)) {
            return true;
        }
        return !Files.exists(current.resolve(CONFIGURATION))
                && LogFile.in(current).isEmpty()
                && (!Files.exists(current.resolve(META))
                        || VoteFile.read(current.resolve(META))
                                .filter(vote -> vote.term() == 0)
                                .isPresent());
    }

    /** Returns the file that holds a member's term and vote. */
    public static Path metaFile(Path groupDirectory) {
        return current(groupDirectory).resolve(META);
    }

    /** Returns the file that holds a member's configuration, once it has one. */
    public static Path configurationFile(Path groupDirectory) {
        return current(groupDirectory).resolve(CONFIGURATION);
    }

    public boolean isQuarantined(GroupId group) {
        return Files.exists(quarantineOf(group));
    }

    /** Moves the group's directory into the quarantine, and returns its new path. */
    public Path quarantine(GroupId group) throws IOException {
        Path target = quarantineOf(group);
        DurableFiles.createDirectory(quarantine);
        Files.move(of(group), target, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.syncDirectory(quarantine);
        DurableFiles.syncDirectory(directory);
        return target;
    }

    /** Quarantines the directory of a member that must never open again, and returns it; empty if there is none. */
    Optional<Path> quarantineIfPresent(GroupId group) throws IOException {
        if (exists(group)) {
            return Optional.of(quarantine(group));
        }
        return isQuarantined(group) ? Optional.of(quarantineOf(group)) : Optional.empty();
    }

    /** Moves the group's directory, and its copy in the quarantine, out of the Raft directory. */
    public void setAside(GroupId group) throws IOException {
        Path target =
                Objects.requireNonNull(directory.toAbsolutePath().getParent()).resolve(SET_ASIDE);
        for (Path groupDirectory : List.of(of(group), quarantineOf(group))) {
            if (Files.exists(groupDirectory)) {
                Path to = Quarantine.reserve(target, group.toString(), Instant.now());
                if (Files.exists(to)) { // both within one millisecond
                    to = to.resolveSibling(to.getFileName() + "-second");
                }
                Files.move(groupDirectory, to, StandardCopyOption.ATOMIC_MOVE);
                DurableFiles.syncDirectory(target);
                DurableFiles.syncDirectory(Objects.requireNonNull(groupDirectory.getParent()));
                LOG.warn("moved Raft files that must not be opened again to {} group={}", to, group);
            }
        }
    }

    /**
     * Deletes the group's directory if it exists. It is renamed first, because a crash could otherwise leave a partial
     * directory that looks corrupt.
     */
    public void delete(GroupId group) throws IOException {
        Path gone = directory.resolve(group + GONE);
        if (Files.exists(gone)) { // left by an earlier failure
            DurableFiles.deleteDirectory(gone);
        }
        if (exists(group)) {
            Files.move(of(group), gone, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.syncDirectory(directory);
            DurableFiles.deleteDirectory(gone);
        }
    }

    /** Finishes the deletions that a crash interrupted. */
    public void finishDeletions() throws IOException {
        List<Path> left;
        try (Stream<Path> entries = Files.list(directory)) {
            left = entries.filter(entry -> entry.getFileName().toString().endsWith(GONE))
                    .toList();
        }
        for (Path gone : left) {
            try {
                DurableFiles.deleteDirectory(gone);
                LOG.info("deleted the leftover files of a removed group directory={}", gone);
            } catch (IOException failure) { // it only wastes space
                LOG.error("cannot delete the leftover files of a removed group directory={}", gone, failure);
            }
        }
    }

    /** Makes a new group's files durable. Ratis syncs files but not their directories. */
    static void syncNew(Path groupDirectory) throws IOException {
        DurableFiles.syncDirectory(current(groupDirectory));
        DurableFiles.syncDirectory(groupDirectory);
        DurableFiles.syncDirectory(groupDirectory.resolveSibling("."));
    }

    private Path quarantineOf(GroupId group) {
        return quarantine.resolve(group.toString());
    }

    private static Optional<GroupId> idOf(Path groupDirectory) {
        String name = groupDirectory.getFileName().toString();
        try {
            UUID id = UUID.fromString(name);
            return id.toString().equals(name) ? Optional.of(new GroupId(id)) : Optional.empty();
        } catch (IllegalArgumentException notAnId) {
            return Optional.empty();
        }
    }
}
