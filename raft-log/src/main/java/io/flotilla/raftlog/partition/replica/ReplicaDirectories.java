package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.state.Checkpoint;
import io.flotilla.raftlog.partition.state.CheckpointFile;
import io.flotilla.raftlog.partition.state.IncarnationMarker;
import io.flotilla.raftlog.raft.MemberOrigin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories of a broker's replicas. A replica exists once its directory holds a checkpoint, and is deleted once
 * the directory holds the deletion marker; the next start cleans up what a crash left in between. Another marker
 * records that the replica has joined its Raft group: without that group's files it has lost its vote and must not
 * continue.
 */
final class ReplicaDirectories {
    private static final Logger log = LoggerFactory.getLogger(ReplicaDirectories.class);

    private static final String DELETED_MARK = "deleted";
    private static final String JOINED_MARK = "joined";
    static final String DIVERGED_MARK = "diverged";
    private static final String RECREATED_MARK = "recreated";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
    static final Pattern NAME = Pattern.compile("([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})-(\\d{1,9})");

    private final Path root;

    /** Unlike {@link #open}, this changes nothing. */
    ReplicaDirectories(Path root) {
        this.root = root;
    }

    static ReplicaDirectories open(Path root) throws IOException {
        DurableFiles.createDirectory(root);
        ReplicaDirectories directories = new ReplicaDirectories(root);
        for (PartitionId id : directories.replicas()) {
            if (directories.isDeleted(id) || directories.isUnfinished(id)) {
                directories.delete(id);
                log.info("deleted an incomplete replica left by a crash partition={}", id);
            }
        }
        return directories;
    }

    /**
     * Returns whether the directory has neither a checkpoint nor data, in which case no Raft group was ever created for
     * it.
     */
    private boolean isUnfinished(PartitionId id) throws IOException {
        return filesOf(id).stream()
                .map(file -> file.getFileName().toString())
                .noneMatch(name -> name.equals(CheckpointFile.NAME) || name.endsWith(".log"));
    }

    Path of(PartitionId id) {
        return root.resolve(id.toString());
    }

    List<PartitionId> replicas() throws IOException {
        List<PartitionId> found = new ArrayList<>();
        try (Stream<Path> entries = Files.list(root)) {
            entries.map(ReplicaDirectories::idOf).flatMap(Optional::stream).forEach(found::add);
        }
        return found;
    }

    static Optional<PartitionId> idOf(Path directory) {
        Matcher name = NAME.matcher(directory.getFileName().toString());
        return name.matches()
                ? Optional.of(new PartitionId(UUID.fromString(name.group(1)), Integer.parseInt(name.group(2))))
                : Optional.empty();
    }

    /** Creates the directory of a replica that has applied nothing, after finishing a deletion that has failed. */
    void create(PartitionId id, int incarnation, PartitionSettings settings) throws IOException {
        if (isDeleted(id)) {
            delete(id);
        }
        DurableFiles.createDirectory(of(id));
        IncarnationMarker.joining(incarnation).write(of(id)); // before the checkpoint makes it a replica
        CheckpointFile.write(of(id), Checkpoint.initial(id, settings));
    }

    /** Atomically makes a directory of the same file system that of a replica. */
    void moveIn(PartitionId id, Path files) throws IOException {
        DurableFiles.rename(files, of(id));
    }

    IncarnationMarker incarnation(PartitionId id) throws IOException {
        return IncarnationMarker.read(of(id));
    }

    /** Atomically moves a closed replica's files to the quarantine, and returns their new location. */
    Path quarantine(PartitionId id) throws IOException {
        Path quarantine = root.resolveSibling("quarantine").resolve("partitions");
        DurableFiles.createDirectory(quarantine);
        Path target = quarantine.resolve(id + "-" + TIME.format(Instant.now()));
        Files.move(of(id), target, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.syncDirectory(quarantine);
        DurableFiles.syncDirectory(root);
        return target;
    }

    boolean hasJoined(PartitionId id) {
        return Files.exists(of(id).resolve(JOINED_MARK));
    }

    /** From now on the replica must have its Raft group's files. */
    void markJoined(PartitionId id) throws IOException {
        if (!hasJoined(id)) {
            DurableFiles.createEmpty(of(id).resolve(JOINED_MARK));
        }
    }

    boolean hasDiverged(PartitionId id) {
        return Files.exists(of(id).resolve(DIVERGED_MARK));
    }

    /** From now on the replica must not rejoin with its own segments. */
    void markDiverged(PartitionId id) throws IOException {
        if (!hasDiverged(id)) {
            DurableFiles.createEmpty(of(id).resolve(DIVERGED_MARK));
        }
    }

    void clearDiverged(PartitionId id) throws IOException {
        if (Files.deleteIfExists(of(id).resolve(DIVERGED_MARK))) {
            DurableFiles.syncDirectory(of(id));
        }
    }

    /** Being new is not stored, because a restore could bring that back after the replica has acknowledged entries. */
    void storeOrigin(PartitionId id, MemberOrigin origin) throws IOException {
        if (origin == MemberOrigin.RECREATED && origin(id) != origin) {
            DurableFiles.createEmpty(of(id).resolve(RECREATED_MARK));
        }
    }

    MemberOrigin origin(PartitionId id) {
        return Files.exists(of(id).resolve(RECREATED_MARK)) ? MemberOrigin.RECREATED : MemberOrigin.UNKNOWN;
    }

    private boolean isDeleted(PartitionId id) {
        return Files.exists(of(id).resolve(DELETED_MARK));
    }

    /** Marks the replica as deleted; its files are removed later. */
    void markDeleted(PartitionId id) throws IOException {
        DurableFiles.replace(of(id).resolve(DELETED_MARK), ByteBuffer.allocate(0));
    }

    /**
     * Deletes a replica's files. The deletion marker is removed last; without it, files left by a crash would look like
     * a replica.
     */
    void delete(PartitionId id) throws IOException {
        if (!isDeleted(id)) {
            markDeleted(id);
        }
        for (Path file : filesOf(id)) {
            if (Files.isDirectory(file)) {
                DurableFiles.deleteDirectory(file);
            } else if (!file.endsWith(DELETED_MARK)) {
                Files.delete(file);
            }
        }
        DurableFiles.syncDirectory(of(id));
        DurableFiles.deleteDirectory(of(id));
    }

    private List<Path> filesOf(PartitionId id) throws IOException {
        try (Stream<Path> files = Files.list(of(id))) {
            return files.toList();
        }
    }
}
