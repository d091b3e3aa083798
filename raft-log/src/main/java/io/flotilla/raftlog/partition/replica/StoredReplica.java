package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.state.IncarnationMarker;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;

/** A replica in the data directory of a broker that is not running. */
public record StoredReplica(PartitionId id, Path directory) {
    public static List<StoredReplica> allIn(Path dataDirectory) throws IOException {
        ReplicaDirectories directories = new ReplicaDirectories(dataDirectory.resolve("partitions"));
        return directories.replicas().stream()
                .map(id -> new StoredReplica(id, directories.of(id)))
                .toList();
    }

    /** Returns the replica in a directory of the quarantine, whose name begins like the replica's own. */
    public static Optional<StoredReplica> quarantinedIn(Path directory) {
        Matcher name = ReplicaDirectories.NAME.matcher(String.valueOf(directory.getFileName()));
        return name.lookingAt() && Files.isDirectory(directory)
                ? ReplicaDirectories.idOf(Path.of(name.group())).map(id -> new StoredReplica(id, directory))
                : Optional.empty();
    }

    /** Returns whether the broker had found that the other replicas have another history. */
    public boolean hasDiverged() {
        return Files.exists(directory.resolve(ReplicaDirectories.DIVERGED_MARK));
    }

    /** Returns the Raft group whose log continues the replica's checkpoint. */
    public GroupId group() throws IOException {
        return id.groupId(IncarnationMarker.read(directory).sourceIncarnation());
    }
}
