package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.partition.ArchiveAccess;
import io.flotilla.raftlog.partition.ArchiveReader;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.rules.CleanupSettings;
import io.flotilla.raftlog.partition.rules.RetentionSettings;
import io.flotilla.raftlog.partition.rules.TieringSettings;
import io.flotilla.raftlog.partition.state.CheckpointFile;
import io.flotilla.raftlog.partition.state.FlushScheduler;
import io.flotilla.raftlog.partition.state.PartitionStateMachine;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.segment.SegmentDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The partitions that a broker leads, without threads: the replicas, the retention loop and the cleanup loop of {@link
 * PartitionHost}, which a simulation runs call by call.
 *
 * <p>Threading: confined to one thread.
 */
public final class SteppedLeaders implements AutoCloseable {
    /** The rest of the broker. */
    public interface Host {
        int featureLevel();

        Optional<RetentionSettings> retentionOf(PartitionId id);

        Optional<CleanupSettings> cleanupOf(PartitionId id);

        TieringSettings tieringOf(PartitionId id);

        LogIndex indexOf(PartitionId id);

        /** Opens the state, applies the entries after its checkpoint, and returns a group that this broker leads. */
        ReplicatedGroup lead(PartitionId id, ReplicatedState state) throws IOException;
    }

    private final SteppedStorage storage;
    private final Host host;
    private final SteadyClock clock;
    private final LongSupplier nanoTime;
    private final Map<PartitionId, PartitionReplica> replicas = new LinkedHashMap<>();
    private final Map<PartitionId, PartitionStateMachine> states = new LinkedHashMap<>();
    private final QueuedFlusher flusher = new QueuedFlusher();
    private final ArchiveAccess archive = new ArchiveAccess();
    private final RetentionLoop retention;
    private final CompactionLoop cleanup;

    public SteppedLeaders(SteppedStorage storage, Host host, SteadyClock clock, LongSupplier nanoTime) {
        this.storage = storage;
        this.host = host;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.retention = new RetentionLoop(replicas::values, host::retentionOf, host::tieringOf, clock);
        this.cleanup = new CompactionLoop(replicas::values, host::cleanupOf, clock);
    }

    /** Opens a replica, and creates it first if it has no directory. */
    public void open(PartitionId id, PartitionSettings settings) throws IOException {
        Path directory = storage.directoryOf(id);
        if (!Files.exists(directory)) {
            storage.create(id, settings, host.indexOf(id));
        }
        StorageSettings defaults = StorageSettings.DEFAULT;
        PartitionReplica replica = new PartitionReplica(id, 0, settings, defaults, clock, host::featureLevel, archive);
        PartitionStateMachine state =
                new PartitionStateMachine(id, directory, host.indexOf(id), defaults, flusher, nanoTime, replica);
        replica.attach(host.lead(id, state));
        replicas.put(id, replica);
        states.put(id, state);
    }

    public void delete(PartitionId id) throws IOException {
        storage.markDeleted(id);
        replicas.remove(id);
        Objects.requireNonNull(states.remove(id)).close();
        storage.delete(id, host.indexOf(id));
    }

    /** Returns the partitions that are open. */
    public Collection<PartitionId> ids() {
        return List.copyOf(replicas.keySet());
    }

    public Partition partition(PartitionId id) {
        return replica(id);
    }

    public List<ArchivableReplica> archivable() {
        return replicas.values().stream().map(PartitionReplica::archivable).toList();
    }

    public Optional<ArchivableReplica> archivable(PartitionId id) {
        return Optional.ofNullable(replicas.get(id)).map(PartitionReplica::archivable);
    }

    public void readArchiveWith(ArchiveReader reader) {
        archive.readWith(reader);
    }

    public List<SegmentDescription> segments(PartitionId id) {
        return replica(id).applied().segments();
    }

    /** Returns how many compactions the replica has carried out. */
    public long compactions(PartitionId id) {
        return replica(id).applied().cleaned().number();
    }

    /** Returns the offset at which the compacted part of the log ends. */
    public long compactedUpTo(PartitionId id) {
        return replica(id).applied().cleaned().upTo();
    }

    /** Returns the object that references all that the replica keeps in memory. */
    public ReplicatedState state(PartitionId id) {
        return Objects.requireNonNull(states.get(id));
    }

    public Path directoryOf(PartitionId id) {
        return storage.directoryOf(id);
    }

    public Path checkpointOf(PartitionId id) {
        return directoryOf(id).resolve(CheckpointFile.NAME);
    }

    private PartitionReplica replica(PartitionId id) {
        return Objects.requireNonNull(replicas.get(id), () -> "partition " + id + " is not open");
    }

    /** Runs the retention check once. */
    public void applyRetention() {
        retention.check();
    }

    /** Runs the check for segments to roll and to compact once, and carries out the compactions that it orders. */
    public void cleanUp() {
        cleanup.check();
        flusher.runQueued();
    }

    /** Syncs the segments, writes the checkpoints that are due, and deletes the files that those do not need. */
    public void flush() {
        flusher.repeated.forEach(Runnable::run);
        flusher.runQueued();
    }

    /** Makes {@link #close} skip the last checkpoints, as the end of the process would. */
    public void abandon() {
        replicas.values().forEach(PartitionReplica::abandon);
    }

    @Override
    public void close() throws IOException {
        retention.close();
        cleanup.close();
        for (PartitionStateMachine state : states.values()) {
            state.close();
        }
    }

    private static final class QueuedFlusher implements FlushScheduler {
        final Set<Runnable> repeated = new LinkedHashSet<>();
        private final Queue<Runnable> queued = new ArrayDeque<>();

        @Override
        public PeriodicTask schedulePeriodic(Runnable task) {
            repeated.add(task);
            return () -> repeated.remove(task);
        }

        @Override
        public void execute(Runnable task) {
            queued.add(task);
        }

        void runQueued() {
            for (Runnable task = queued.poll(); task != null; task = queued.poll()) {
                task.run();
            }
        }
    }
}
