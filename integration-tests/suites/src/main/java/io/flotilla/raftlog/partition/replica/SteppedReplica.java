package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.catchup.CatchUpSettings;
import io.flotilla.raftlog.catchup.ReplicaFetcher;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.state.FlushScheduler;
import io.flotilla.raftlog.partition.state.PartitionStateMachine;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Sideloader;
import io.flotilla.raftlog.segment.SegmentFileCache;
import io.flotilla.raftlog.segment.SegmentedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a {@link SteppedStorage}. The caller acts as both the Raft group, which applies entries, and the
 * background threads, which flush. A failure in a background task is thrown by the call that ran the task.
 *
 * <p>Threading: confined to one thread.
 */
public final class SteppedReplica implements AutoCloseable {
    private static final ReplicaFetcher UNREACHABLE_PEERS = new ReplicaFetcher(
            (group, minIndex, known) -> {
                throw new IOException("no peer is simulated");
            },
            CatchUpSettings.DEFAULT);

    private final PartitionStateMachine state;
    private final Queue<Runnable> queued = new ArrayDeque<>();
    private @Nullable Runnable repeated;
    private @Nullable SegmentedLog log;
    private @Nullable Throwable failure;

    SteppedReplica(PartitionId id, Path directory, LogIndex index, StorageSettings settings, LongSupplier nanoTime) {
        this.state = new PartitionStateMachine(id, directory, index, settings, new Background(), nanoTime, new Owner());
    }

    /** Creates a replica that sideloads entries, which it does only if it has peers. */
    SteppedReplica(PartitionId id, Path directory, LogIndex index) {
        this.state = new PartitionStateMachine(
                id,
                id.groupId(),
                directory,
                index,
                SegmentFileCache.ofProcess(),
                StorageSettings.DEFAULT,
                new Background(),
                () -> 0,
                UNREACHABLE_PEERS,
                Feature.COMPRESSED_COMPACTION::level,
                () -> {},
                new Owner());
    }

    /** Queues tasks without running them. */
    private final class Background implements FlushScheduler {
        @Override
        public PeriodicTask schedulePeriodic(Runnable task) {
            repeated = task;
            return () -> repeated = null;
        }

        @Override
        public void execute(Runnable task) {
            queued.add(task);
        }
    }

    private final class Owner implements PartitionStateMachine.Owner {
        @Override
        public void opened(SegmentedLog opened, LogPosition position) {
            log = opened;
        }

        @Override
        public void advanced(LogPosition position) {}

        @Override
        public void leadershipChanged(Leadership leadership) {}

        @Override
        public void failed(Throwable cause) {
            if (failure == null) {
                failure = cause;
            }
        }

        @Override
        public boolean hasFailed() {
            return failure != null;
        }

        @Override
        public void closed() {
            log = null;
        }
    }

    public Optional<Sideloader> sideloader() {
        return state.sideloader();
    }

    /** Recovers the replica. Every entry after the returned position must be applied again. */
    public LogPosition open() throws IOException {
        return state.open();
    }

    /** Applies a committed entry. */
    public Object apply(LogPosition position, ByteBuffer entry) throws IOException {
        return state.apply(position, entry);
    }

    /** Skips an entry that belongs to Raft itself. */
    public void applied(LogPosition position) {
        state.applied(position);
    }

    /** Returns the position after which entries must be kept, and queues a newer checkpoint. */
    public LogPosition checkpoint() throws IOException {
        return state.checkpoint();
    }

    /** Runs all queued background tasks. */
    public void runQueued() throws IOException {
        for (Runnable task = queued.poll(); task != null; task = queued.poll()) {
            task.run();
        }
        throwFailure();
    }

    /** Runs the oldest queued background task, if there is one. */
    public void runOneQueued() throws IOException {
        Optional.ofNullable(queued.poll()).ifPresent(Runnable::run);
        throwFailure();
    }

    /** Runs the periodic background task once. */
    public void runRepeated() throws IOException {
        if (repeated != null) {
            repeated.run();
        }
        throwFailure();
    }

    private void throwFailure() throws IOException {
        if (failure != null) {
            throw new IOException("the replica failed in the background", failure);
        }
    }

    /**
     * Returns the log, for reading.
     *
     * @throws IllegalStateException if the replica is not open
     */
    public SegmentedLog log() {
        if (log == null) {
            throw new IllegalStateException("the replica is not open");
        }
        return log;
    }

    /** Makes everything durable and releases the files, unless the replica failed before. */
    @Override
    public void close() throws IOException {
        state.close();
    }
}
