package io.flotilla.raftlog.partition.repair;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.RaftHost;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The operations that {@link ReplicaRepairs} needs on a replica.
 *
 * @param <K> identifies a partition
 */
public interface Repairable<K> {
    K id();

    GroupId groupId();

    /** Returns the cause if the replica has failed. */
    Optional<Throwable> failure();

    /** Returns whether it is still this broker's replica of its partition and is not being deleted. */
    boolean isCurrent();

    /** Returns the position of its checkpoint. */
    LogPosition durablePosition() throws IOException;

    /** Fetches files that include the Raft log up to an index, retrying until some replica provides them. */
    CompletableFuture<LogPosition> fetch(long minIndex);

    /** Durably records that its files are of another history than its group's. */
    void markDiverged() throws IOException;

    /** Returns whether it is marked as diverged, and no files have been fetched to replace its own. */
    boolean hasDivergedFiles();

    /** Opens the replica again from its files. */
    void reopen() throws IOException;

    /** Reloads its settings, which a damaged checkpoint may have made unavailable. */
    void reloadSettings() throws IOException;

    /** Opens it with an empty Raft member; the replica fails if that member does not open. */
    void rejoin(RaftHost host) throws IOException;
}
