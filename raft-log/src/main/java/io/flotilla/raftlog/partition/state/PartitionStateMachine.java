package io.flotilla.raftlog.partition.state;

import io.flotilla.raftlog.archive.ArchivedLog;
import io.flotilla.raftlog.catchup.CatchUpSettings;
import io.flotilla.raftlog.catchup.DiskSpace;
import io.flotilla.raftlog.catchup.ReplicaFetcher;
import io.flotilla.raftlog.catchup.ReplicaSource;
import io.flotilla.raftlog.compaction.CompactionState;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.index.BufferedLogIndex;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.entry.PartitionEntry;
import io.flotilla.raftlog.partition.rules.AppendTimes;
import io.flotilla.raftlog.partition.rules.LeaderEpochs;
import io.flotilla.raftlog.partition.rules.PartitionRules;
import io.flotilla.raftlog.raft.CatchUp;
import io.flotilla.raftlog.raft.DamagedState;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.MemberOrigin;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.Sideloader;
import io.flotilla.raftlog.segment.CorruptLog;
import io.flotilla.raftlog.segment.SegmentFileCache;
import io.flotilla.raftlog.segment.SegmentedLog;
import io.flotilla.raftlog.share.ShareTable;
import io.flotilla.raftlog.transaction.LogTransactions;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The Raft state machine of a partition. The batches of each committed entry pass the rules, and the accepted ones are
 * appended to the segments; an entry that advances the log start offset removes the oldest ones. The results and the
 * segments' bytes depend only on the entries.
 *
 * <p>Threading: see {@link ReplicatedState}. The background flusher runs concurrently and takes the lock only to copy
 * the state of the rules.
 */
public final class PartitionStateMachine implements ReplicatedState {
    /**
     * Callbacks to the replica that owns the state machine. Each may be called by any thread and must return quickly.
     */
    public interface Owner {
        /** The log is now readable. */
        void opened(SegmentedLog log, LogPosition position);

        /** An entry has been applied. */
        void advanced(LogPosition position);

        /**
         * Reports the log's leader epochs, before {@link #opened} and before {@link #advanced} for an entry that
         * changed them.
         */
        default void epochs(LeaderEpochs epochs) {}

        /** Reports the append times of the log's records, at the same points as the epochs. */
        default void appendTimes(AppendTimes times) {}

        /** Reports the log's compaction commands, at the same points as the epochs. */
        default void compactions(CompactionState compactions) {}

        /** Reports the log's copies in the object store, at the same points as the epochs and before files are hidden. */
        default void archived(ArchivedLog archive) {}

        /** Reports the states of the share groups, at the same points as the epochs. */
        default void shares(ShareTable shares) {}

        /** Provides the state after the latest entry on demand, before {@link #opened}. Any thread may call the supplier. */
        default void checkpointFrom(Supplier<Checkpoint> current) {}

        /** Provides the state of the rules on demand, before {@link #opened}. Any thread may call the supplier. */
        default void stateFrom(Supplier<PartitionRules.State> current) {}

        /** Provides the transactions of the log, before {@link #opened}. */
        default void transactions(LogTransactions transactions) {}

        /** Reads that were waiting for the index of aborted transactions can be repeated. */
        default void abortsIndexed() {}

        void leadershipChanged(Leadership leadership);

        /** A configuration has been applied, so the voters may have changed. */
        default void configurationApplied() {}

        /** The replica can no longer be trusted. */
        void failed(Throwable cause);

        /** Returns whether the replica has failed, here or elsewhere. A failure is permanent. */
        boolean hasFailed();

        /** Returns whether to close without a final checkpoint, as if the process had been killed. */
        default boolean isAbandoned() {
            return false;
        }

        /** Returns whether compactions must wait, because another broker is copying the files. */
        default boolean isBeingCopied() {
            return false;
        }

        /** As {@link ReplicatedState#origin}. */
        default MemberOrigin origin() {
            return MemberOrigin.UNKNOWN;
        }

        /** The log is closed now. */
        void closed();
    }

    private final PartitionId partition;
    private final Path directory;
    private final LogIndex index;
    private final SegmentFileCache segmentFileCache;
    private final StorageSettings settings;
    private final FlushScheduler flushScheduler;
    private final DiskSpace space;
    private final LongSupplier nanoTime;
    private final IntSupplier featureLevel;
    private final Runnable beforeOpen;
    private final Owner owner;
    private final PartitionCatchUp catchUp;
    private final boolean canCatchUp;
    private final SegmentSideloader sideloader;
    private final AtomicBoolean checkpointRequested = new AtomicBoolean();
    private final Object lock = new Object();
    private final AtomicBoolean indexStepQueued = new AtomicBoolean();

    /** Held while abort markers are indexed or staged files are deleted, so that the log is not closed meanwhile. */
    private final Object indexLock = new Object();

    private volatile LogPosition applied = LogPosition.NONE;
    private volatile @Nullable Open open;

    /**
     * @param group the Raft group of this state machine
     * @param beforeOpen runs before the files are opened; a catch-up may have replaced them by then
     */
    public PartitionStateMachine(
            PartitionId partition,
            GroupId group,
            Path directory,
            LogIndex index,
            SegmentFileCache segmentFileCache,
            StorageSettings settings,
            FlushScheduler flushScheduler,
            LongSupplier nanoTime,
            ReplicaFetcher fetcher,
            IntSupplier featureLevel,
            Runnable beforeOpen,
            Owner owner) {
        this.partition = partition;
        this.directory = directory;
        this.index = new BufferedLogIndex(index);
        this.segmentFileCache = segmentFileCache;
        this.settings = settings;
        this.flushScheduler = flushScheduler;
        this.space = fetcher.space();
        this.nanoTime = nanoTime;
        this.featureLevel = featureLevel;
        this.beforeOpen = beforeOpen;
        this.owner = owner;
        this.canCatchUp = fetcher.hasSource();
        this.sideloader = new SegmentSideloader(directory, partition.entries());
        this.catchUp = new PartitionCatchUp(partition, group, directory, fetcher, sideloader::isAttached, this::reopen);
    }

    /** Creates a state machine that cannot fetch files and relies on its Raft log alone. */
    public PartitionStateMachine(
            PartitionId partition,
            Path directory,
            LogIndex index,
            StorageSettings settings,
            FlushScheduler flushScheduler,
            LongSupplier nanoTime,
            Owner owner) {
        this(
                partition,
                partition.groupId(),
                directory,
                index,
                SegmentFileCache.ofProcess(),
                settings,
                flushScheduler,
                nanoTime,
                new ReplicaFetcher(ReplicaSource.NONE, CatchUpSettings.DEFAULT),
                Feature.COMPRESSED_COMPACTION::level,
                () -> {},
                owner);
    }

    /** The resources that exist between open and close. */
    private record Open(
            SegmentedLog log,
            EntryApplier applier,
            Checkpointer checkpointer,
            LogCleaner cleaner,
            FlushScheduler.PeriodicTask flushing) {}

    @Override
    public LogPosition open() throws IOException {
        try {
            catchUp.finish(index, segmentFileCache, sideloader);
            beforeOpen.run();
            Checkpoint base = CheckpointFile.read(directory, partition);
            int segmentBytesMax = base.settings().segmentBytesMax();
            SegmentedLog log = SegmentedLog.open(
                    directory,
                    segmentBytesMax,
                    index,
                    base.firstNeededOffset(),
                    base.end(),
                    base.cleaned(),
                    sideloader.extentsAfter(base.position().index()),
                    segmentFileCache);
            log.advanceStart(base.localStartOffset());
            LogTransactions transactions =
                    new LogTransactions(log, index, base.state().transactions());
            EntryApplier applier = new EntryApplier(base, log, transactions, sideloader, owner);
            Checkpointer checkpointer =
                    new Checkpointer(directory, log, base, () -> capture(applier), sideloader, settings, nanoTime);
            LogCleaner logCleaner = new LogCleaner(
                    directory,
                    base.settings(),
                    featureLevel,
                    log,
                    transactions,
                    () -> applier.compactions().newest(),
                    () -> owner.isBeingCopied() || catchUp.isRepeating() || transactions.needsIndexing(),
                    checkpointer,
                    flushScheduler,
                    space,
                    nanoTime,
                    owner);
            applied = base.position();
            sideloader.applied(applied.index(), log);
            Work repeated = () -> {
                checkpointer.flush(applied, flushScheduler::admitsCheckpoint);
                discardOvertakenFetch();
                buildAbortIndex(log, transactions);
                logCleaner.maybeCompact();
                Open now = open;
                if (now != null && checkpointer.hasSegmentsToDelete()) {
                    now.flushing.activate(); // however many idle replicas there are
                }
            };
            open = new Open(
                    log,
                    applier,
                    checkpointer,
                    logCleaner,
                    flushScheduler.schedulePeriodic(() -> background(repeated)));
            applier.notifyOwner();
            owner.stateFrom(() -> stateOf(applier));
            owner.checkpointFrom(() -> capture(applier));
            owner.transactions(transactions);
            owner.opened(log, base.position());
            return base.position();
        } catch (CorruptLog | EOFException | NoSuchFileException damage) {
            IOException failure = canCatchUp
                    ? new DamagedState(
                            "replica of partition " + partition + " is damaged: " + damage.getMessage(),
                            catchUp.ownPosition().orElse(LogPosition.NONE),
                            damage)
                    : damage;
            owner.failed(failure);
            throw failure;
        } catch (Throwable failure) {
            owner.failed(failure);
            throw failure;
        }
    }

    private void discardOvertakenFetch() throws IOException {
        synchronized (indexLock) {
            Open now = open;
            if (now != null) {
                catchUp.discardIfOvertaken(now.checkpointer.durablePosition());
            }
        }
    }

    /** Each step is a task of its own, so that other replicas are flushed in between. */
    private void buildAbortIndex(SegmentedLog log, LogTransactions transactions) throws IOException {
        synchronized (indexLock) {
            Open now = open;
            if (now == null || now.log != log || !transactions.needsIndexing()) {
                return;
            }
            transactions.buildIndex();
        }
        if (!transactions.needsIndexing()) {
            owner.abortsIndexed();
        } else if (indexStepQueued.compareAndSet(false, true)) {
            flushScheduler.execute(() -> {
                indexStepQueued.set(false);
                background(() -> buildAbortIndex(log, transactions));
            });
        }
    }

    private PartitionRules.State stateOf(EntryApplier applier) {
        synchronized (lock) {
            return applier.state();
        }
    }

    private Checkpoint capture(EntryApplier applier) {
        synchronized (lock) {
            return applier.capture(applied);
        }
    }

    @Override
    public Object apply(LogPosition position, ByteBuffer entry) throws IOException {
        Open now = openState();
        try {
            PartitionEntry decoded = sideloader.holds(position.index())
                    ? partition.entries().decodeUnchecked(entry)
                    : partition.entries().decode(entry);
            Object result;
            synchronized (lock) {
                result = now.applier.apply(decoded, position);
                applied = position;
                sideloader.applied(position.index(), now.log);
            }
            now.flushing.activate();
            now.cleaner.maybeCompact();
            owner.advanced(position);
            return result;
        } catch (Throwable failure) { // no entry may follow one that was partly applied
            owner.failed(failure);
            throw new IOException("cannot apply entry " + position.index() + " of partition " + partition, failure);
        }
    }

    private Open openState() throws IOException {
        Open now = open;
        if (now == null || owner.hasFailed()) {
            throw new IOException(
                    "replica of partition " + partition + (now == null ? " is not open" : " has failed before"));
        }
        return now;
    }

    @Override
    public void applied(LogPosition position) {
        Open now = open;
        synchronized (lock) {
            applied = position;
            if (now != null) {
                sideloader.applied(position.index(), now.log);
            }
        }
        owner.configurationApplied();
        owner.advanced(position);
    }

    @Override
    public LogPosition checkpoint() throws IOException {
        Open now = openState();
        LogPosition durable = now.checkpointer.durablePosition(); // the checkpoint from before this call
        if (checkpointRequested.compareAndSet(false, true)) {
            flushScheduler.executeCheckpoint(() -> {
                checkpointRequested.set(false);
                background(now.checkpointer::checkpoint);
            });
        }
        return durable;
    }

    @Override
    public Optional<CatchUp> catchUp() {
        return canCatchUp ? Optional.of(catchUp) : Optional.empty();
    }

    /** Only with snapshots, because sideloaded entries go with their segments. */
    @Override
    public Optional<Sideloader> sideloader() {
        return canCatchUp ? Optional.of(sideloader) : Optional.empty();
    }

    /** Reopens the replica to install the staged files, discarding what was applied since the last checkpoint. */
    private LogPosition reopen() throws IOException {
        closeFiles(openState(), false);
        return open();
    }

    private interface Work {
        void run() throws IOException;
    }

    private void background(Work work) {
        if (owner.hasFailed()) {
            return;
        }
        try {
            work.run();
        } catch (Throwable failure) { // nobody waits for this thread, so the replica must report the failure
            owner.failed(failure);
        }
    }

    @Override
    public MemberOrigin origin() {
        return owner.origin();
    }

    @Override
    public void leadershipChanged(Leadership leadership) {
        sideloader.leadershipChanged(leadership);
        owner.leadershipChanged(leadership);
    }

    @Override
    public void failed(Throwable cause) {
        owner.failed(cause);
    }

    @Override
    public void close() throws IOException {
        Open closing = open;
        if (closing == null) {
            return;
        }
        closeFiles(closing, !owner.hasFailed() && !owner.isAbandoned());
        catchUp.discardLeftovers();
    }

    private void closeFiles(Open closing, boolean lastCheckpoint) throws IOException {
        synchronized (indexLock) {
            open = null;
        }
        sideloader.suspend();
        closing.flushing.stop();
        closing.cleaner.stop();
        owner.closed();
        try (SegmentedLog closed = closing.log) {
            closing.checkpointer.finish(lastCheckpoint);
        }
    }
}
