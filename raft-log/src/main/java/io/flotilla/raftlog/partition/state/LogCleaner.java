package io.flotilla.raftlog.partition.state;

import io.flotilla.raftlog.catchup.DiskSpace;
import io.flotilla.raftlog.compaction.Compaction;
import io.flotilla.raftlog.compaction.Compactor;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.repair.Damage;
import io.flotilla.raftlog.segment.CleanedFiles;
import io.flotilla.raftlog.segment.CleanedRange;
import io.flotilla.raftlog.segment.SegmentedLog;
import io.flotilla.raftlog.transaction.LogTransactions;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the latest compaction command of one replica's log in the background. If it finds corruption, the replica fails.
 * Any other failure to write the new files, such as a full disk, leaves the replica unchanged and is retried.
 *
 * <p>Threading: thread-safe; the work runs on the threads of the {@link FlushScheduler}.
 */
public final class LogCleaner {

    private static final Logger LOG = LoggerFactory.getLogger(LogCleaner.class);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(1);
    private static final long KEY_BYTES_MAX = Math.min(Runtime.getRuntime().maxMemory() / 8, 1L << 30);

    private final Path directory;
    private final PartitionSettings settings;
    private final IntSupplier featureLevel;
    private final SegmentedLog log;
    private final LogTransactions transactions;
    private final Supplier<Compaction> newest;
    private final BooleanSupplier held;
    private final Checkpointer checkpointer;
    private final FlushScheduler flushScheduler;
    private final DiskSpace space;
    private final LongSupplier nanoTime;
    private final PartitionStateMachine.Owner owner;
    private final CompactionDelay delay = new CompactionDelay();
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile long done;
    private volatile long notBeforeNanos;
    private volatile boolean stopped;

    /** @param held whether the files must stay as they are for now, because a catch-up compares them or their abort
     *     markers are being indexed */
    LogCleaner(
            Path directory,
            PartitionSettings settings,
            IntSupplier featureLevel,
            SegmentedLog log,
            LogTransactions transactions,
            Supplier<Compaction> newest,
            BooleanSupplier held,
            Checkpointer checkpointer,
            FlushScheduler flushScheduler,
            DiskSpace space,
            LongSupplier nanoTime,
            PartitionStateMachine.Owner owner) {
        this.directory = directory;
        this.settings = settings;
        this.featureLevel = featureLevel;
        this.log = log;
        this.transactions = transactions;
        this.newest = newest;
        this.held = held;
        this.checkpointer = checkpointer;
        this.flushScheduler = flushScheduler;
        this.space = space;
        this.nanoTime = nanoTime;
        this.owner = owner;
        this.done = log.cleaned().number();
        this.notBeforeNanos = nanoTime.getAsLong();
    }

    /**
     * Starts a compaction if one is pending and none is running. It is called periodically and returns immediately. A
     * starting broker waits until it knows the feature level, so that it does not decompress a topic by mistake.
     */
    void maybeCompact() {
        Compaction compaction = newest.get();
        if (compaction.number() > done
                && Feature.COMPACTION.isEnabledAt(featureLevel.getAsInt())
                && nanoTime.getAsLong() - notBeforeNanos >= 0
                && !busy.get()
                && !delay.mustWait(held.getAsBoolean(), nanoTime.getAsLong())
                && busy.compareAndSet(false, true)) {
            flushScheduler.executeLongRunning(() -> prepare(compaction));
        }
    }

    private synchronized void prepare(Compaction compaction) {
        if (stopped || compaction.number() <= done) {
            busy.set(false);
            return;
        }
        long beganNanos = nanoTime.getAsLong();
        try {
            CleanedRange written = write(compaction);
            flushScheduler.execute(() -> commit(written, beganNanos));
        } catch (Throwable failure) { // nobody waits for this thread
            handleFailure(compaction, failure);
        }
    }

    private CleanedRange write(Compaction compaction) throws IOException {
        if (isTrimmed(compaction)) {
            return CleanedRange.trimmed(compaction.number(), compaction.upTo());
        }
        Compactor.Source batches = transactions.batchesToCompact(compaction.upTo());
        Compactor.Source source = offset -> {
            if (stopped || owner.hasFailed()) {
                throw new InterruptedIOException("the replica has stopped");
            }
            return batches.batchAt(offset);
        };
        try (CleanedFiles files = new CleanedFiles(
                directory, compaction.number(), log.segmentBytesMax(), flushScheduler.spaceAvailableIn(directory))) {
            Compactor compactor = new Compactor(
                    compaction,
                    source,
                    KEY_BYTES_MAX,
                    ThreadLocalRandom.current().nextLong());
            Compactor.Sink output = new SpaceCheckingSink(space, files::add);
            // A transaction proves that level, even if this broker has not learned of it yet.
            if (Feature.COMPRESSED_COMPACTION.isEnabledAt(featureLevel.getAsInt()) || transactions.hasAnyFrom(0)) {
                compactor.filterTo(output, settings.batchBytesMax());
            } else {
                compactor.writeTo(output);
            }
            return files.finish();
        }
    }

    /**
     * Returns whether the whole range of a compaction has been trimmed, so that nobody would read its result. Without
     * disk space for that result, the compaction and the old files would otherwise wait forever. A later compaction
     * reads from the log start offset at its own time, so the start is read first: any later command starts there or
     * after it.
     */
    private boolean isTrimmed(Compaction compaction) {
        return log.startOffset() >= compaction.upTo() && newest.get().number() == compaction.number();
    }

    private void handleFailure(Compaction compaction, Throwable failure) {
        if (Damage.of(Optional.of(failure)) == Damage.FILES) {
            owner.failed(failure);
        } else if (!(failure instanceof InterruptedIOException)) {
            LOG.error(
                    "could not compact, trying again in {} s directory={} command={}",
                    PAUSE_AFTER_FAILURE.toSeconds(),
                    directory,
                    compaction,
                    failure);
        }
        try {
            CleanedFiles.discard(directory);
        } catch (Throwable broken) {
            owner.failed(broken);
        }
        notBeforeNanos = nanoTime.getAsLong() + PAUSE_AFTER_FAILURE.toNanos();
        busy.set(false);
    }

    private synchronized void commit(CleanedRange written, long beganNanos) {
        if (stopped || owner.hasFailed()) {
            return;
        }
        try {
            checkpointer.commitCompaction(written);
            done = written.number();
            busy.set(false);
            LOG.info(
                    "compacted directory={} number={} upTo={} bytes={} millis={}",
                    directory,
                    written.number(),
                    written.upTo(),
                    written.fileBytes().values().stream()
                            .mapToLong(Integer::longValue)
                            .sum(),
                    TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - beganNanos));
        } catch (Throwable failure) {
            owner.failed(failure);
        }
    }

    /** Aborts the running compaction. No file is touched after this method returns. */
    void stop() {
        stopped = true;
        synchronized (this) {
            busy.set(true);
        }
    }
}
