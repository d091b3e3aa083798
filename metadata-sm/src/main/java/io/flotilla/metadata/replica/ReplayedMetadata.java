package io.flotilla.metadata.replica;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.core.Applied;
import io.flotilla.metadata.core.Transition;
import io.flotilla.metadata.store.CommandFormat;
import io.flotilla.metadata.store.Snapshot;
import io.flotilla.metadata.store.SnapshotFile;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ReplicatedState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A copy of a voter's state in memory. Applying the voter's log to it changes no file.
 *
 * <p>Threading: confined to one thread.
 */
public final class ReplayedMetadata implements ReplicatedState {
    private final Path directory;
    private Snapshot current;

    /** @param directory holds the voter's snapshot, if it exists */
    public ReplayedMetadata(Path directory, String clusterId) {
        this.directory = directory;
        this.current = new Snapshot(LogPosition.NONE, MetadataImage.empty(clusterId));
    }

    public Snapshot current() {
        return current;
    }

    @Override
    public LogPosition open() throws IOException {
        if (Files.isDirectory(directory)) {
            current = SnapshotFile.in(directory).read().orElse(current);
        }
        return current.position();
    }

    @Override
    public Outcome apply(LogPosition at, ByteBuffer entry) throws IOException {
        Applied applied = Transition.apply(
                current.image(), current.groups(), current.transactions(), CommandFormat.decode(entry));
        current = new Snapshot(
                at,
                applied.image(),
                applied.changedGroups().orElse(current.groups()),
                applied.changedTransactions().orElse(current.transactions()),
                false);
        return applied.outcome();
    }

    @Override
    public void applied(LogPosition at) {
        current = new Snapshot(at, current.image(), current.groups(), current.transactions(), false);
    }

    @Override
    public LogPosition checkpoint() {
        return LogPosition.NONE;
    }

    @Override
    public void leadershipChanged(Leadership leadership) {}

    @Override
    public void failed(Throwable cause) {}

    @Override
    public void close() {}
}
