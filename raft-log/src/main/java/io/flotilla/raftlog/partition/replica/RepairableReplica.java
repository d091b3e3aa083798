package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.catchup.InsufficientSpace;
import io.flotilla.raftlog.catchup.ReplicaFetcher;
import io.flotilla.raftlog.catchup.StagedReplica;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.repair.IncompleteReplica;
import io.flotilla.raftlog.partition.repair.Repairable;
import io.flotilla.raftlog.partition.state.CheckpointFile;
import io.flotilla.raftlog.partition.state.PartitionCatchUp;
import io.flotilla.raftlog.raft.DamagedState;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.RaftHost;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Performs the steps of a repair on one replica and its directory. */
record RepairableReplica(
        PartitionReplica replica, ReplicaLifecycle lifecycle, ReplicaDirectories directories, ReplicaFetcher fetcher)
        implements Repairable<PartitionId> {
    @Override
    public PartitionId id() {
        return replica.id();
    }

    @Override
    public GroupId groupId() {
        return replica.groupId();
    }

    @Override
    public Optional<Throwable> failure() {
        return replica.failure();
    }

    @Override
    public boolean isCurrent() {
        return lifecycle.findUnlessDeleting(id()) == replica;
    }

    @Override
    public LogPosition durablePosition() throws IOException {
        return CheckpointFile.read(directories.of(id()), id()).position();
    }

    @Override
    public CompletableFuture<LogPosition> fetch(long minIndex) {
        PartitionCatchUp catchUp =
                new PartitionCatchUp(id(), groupId(), directories.of(id()), fetcher, () -> true, () -> {
                    throw new IllegalStateException("a damaged replica is not open");
                });
        if (failure().orElse(null) instanceof IncompleteReplica incomplete) {
            return catchUp.fetch(minIndex).whenComplete((position, failure) -> {
                if (failure != null && !(failure.getCause() instanceof InsufficientSpace)) {
                    // A repair also accepts an older checkpoint, which may be all that the remaining replicas have.
                    replica.replaceFailure(
                            incomplete,
                            new DamagedState(
                                    "its catch-up has failed: " + failure.getMessage(), LogPosition.NONE, failure));
                }
            });
        }
        return catchUp.fetchForRepair(minIndex);
    }

    @Override
    public void markDiverged() throws IOException {
        directories.markDiverged(id());
    }

    @Override
    public boolean hasDivergedFiles() {
        return directories.hasDiverged(id())
                && !new StagedReplica(directories.of(id()), CheckpointFile.NAME).isRepair();
    }

    @Override
    public void reopen() throws IOException {
        lifecycle.reopen(id());
    }

    @Override
    public void reloadSettings() throws IOException {
        replica.restoreSettings(CheckpointFile.read(directories.of(id()), id()).settings());
    }

    @Override
    public void rejoin(RaftHost host) throws IOException {
        directories.markJoined(id());
        if (directories.hasDiverged(id())) {
            lifecycle.forgetSegments(id());
        }
        replica.clearFailure();
        try {
            replica.attach(host.rejoin(groupId()));
            directories.clearDiverged(id());
            reloadSettings();
        } catch (IOException | RuntimeException failure) {
            replica.failed(failure);
            throw failure;
        }
    }
}
