package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.rules.PartitionRules;
import io.flotilla.raftlog.partition.state.Checkpoint;
import io.flotilla.raftlog.partition.state.CheckpointFile;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.segment.LogEnd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * A broker's partition storage without Raft groups, threads or a clock: the storage half of {@link PartitionHost},
 * which a simulation drives call by call on any file system and with any index. It is in the product's package, though
 * not in its jars, so that it can use package-private classes.
 *
 * <p>Threading: confined to one thread.
 */
public final class SteppedStorage {
    private final ReplicaDirectories directories;

    private SteppedStorage(ReplicaDirectories directories) {
        this.directories = directories;
    }

    /** Opens the parent directory of all replicas, and removes incomplete replicas that a crash has left. */
    public static SteppedStorage open(Path root) throws IOException {
        return new SteppedStorage(ReplicaDirectories.open(root));
    }

    public List<PartitionId> replicas() throws IOException {
        return directories.replicas();
    }

    /** Creates an empty replica. */
    public void create(PartitionId id, PartitionSettings settings, LogIndex index) throws IOException {
        index.clear();
        directories.create(id, 0, settings);
    }

    /** Records that the replica's Raft group exists. */
    public void markJoined(PartitionId id) throws IOException {
        directories.markJoined(id);
    }

    /**
     * Returns whether the replica has joined its Raft group. If so, missing Raft files mean that it has lost its vote.
     */
    public boolean hasJoined(PartitionId id) {
        return directories.hasJoined(id);
    }

    /** Marks the replica as deleted. Its files can be removed at any later time. */
    public void markDeleted(PartitionId id) throws IOException {
        directories.markDeleted(id);
    }

    /** Deletes the files of a replica that is marked as deleted and closed. */
    public void delete(PartitionId id, LogIndex index) throws IOException {
        directories.delete(id);
        index.clear();
    }

    /** The contents of a replica's checkpoint. */
    public record Durable(LogPosition position, long logStartOffset, LogEnd end, PartitionRules.State memory) {}

    /** @throws IOException if the checkpoint is missing or corrupt */
    public Durable durable(PartitionId id) throws IOException {
        Checkpoint checkpoint = CheckpointFile.read(directories.of(id), id);
        return new Durable(checkpoint.position(), checkpoint.logStartOffset(), checkpoint.end(), checkpoint.state());
    }

    /** Returns the directory of a replica's files. */
    public Path directoryOf(PartitionId id) {
        return directories.of(id);
    }

    /**
     * Returns an existing replica that is not yet open.
     *
     * @param nanoTime the clock that decides when a checkpoint is due
     */
    public SteppedReplica replica(PartitionId id, LogIndex index, StorageSettings settings, LongSupplier nanoTime) {
        return new SteppedReplica(id, directories.of(id), index, settings, nanoTime);
    }

    /** Returns an existing replica that is not yet open, and offers to sideload entries. */
    public SteppedReplica sideloadingReplica(PartitionId id, LogIndex index) {
        return new SteppedReplica(id, directories.of(id), index);
    }
}
