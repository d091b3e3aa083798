package io.flotilla.raftlog.partition.state;

import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.background.DaemonThreads;
import io.flotilla.raftlog.background.PollSet;
import io.flotilla.raftlog.background.RateLimiter;
import io.flotilla.raftlog.background.SerialTaskExecutor;
import io.flotilla.raftlog.background.SerialTaskExecutor.SerialTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The threads that sync partitions in the background, so that no apply thread waits for the disk.
 *
 * <p>Threading: thread-safe.
 */
public final class BackgroundFlusher implements FlushScheduler, AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    /** The idle replicas that are checked in each interval. */
    private static final int IDLE_FLUSHES_MAX = 64;

    /** The checkpoints in each checkpoint interval that are due only by time. Each takes four syncs. */
    private static final int CHECKPOINTS_MAX = 64;

    /** RocksDB, the file system's journal and the block layer each combine the syncs that wait at the same time. */
    private static final int CHECKPOINTERS_MAX = 16;

    /** Its queue holds each open replica at most once. */
    private final ExecutorService checkpointers;

    private final ScheduledThreadPoolExecutor threads;
    private final SerialTaskExecutor flushes;
    private final RateLimiter checkpoints;
    private final PollSet replicas = new PollSet(IDLE_FLUSHES_MAX);

    /** The log cleaner's thread, started by the first compaction. Its queue holds each open replica at most once. */
    private final ExecutorService cleaner = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "flotilla-cleaner");
        thread.setDaemon(true);
        return thread;
    });

    public BackgroundFlusher(int threadCount, Duration interval, Duration checkpointInterval) {
        this.checkpoints = new RateLimiter(CHECKPOINTS_MAX, checkpointInterval, System.nanoTime());
        AtomicInteger number = new AtomicInteger();
        ThreadFactory factory = task -> {
            Thread thread = new Thread(task, "flotilla-flush-" + number.getAndIncrement());
            thread.setDaemon(true);
            return thread;
        };
        this.checkpointers = DaemonThreads.pool(CHECKPOINTERS_MAX, factory);
        this.threads = new ScheduledThreadPoolExecutor(threadCount, factory);
        this.threads.setRemoveOnCancelPolicy(true);
        this.threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        this.flushes = new SerialTaskExecutor(threads);
        var _ = threads.scheduleWithFixedDelay(
                new BackgroundTask("finding the replicas to flush", replicas::poll),
                interval.toMillis(),
                interval.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    @Override
    public PeriodicTask schedulePeriodic(Runnable task) {
        SerialTask flush = flushes.register(new BackgroundTask("flushing a replica", task::run));
        PollSet.Item item = replicas.newItem(flush::schedule);
        item.add();
        return new PeriodicTask() {
            @Override
            public void stop() {
                item.remove();
            }

            @Override
            public void activate() {
                item.activate();
            }
        };
    }

    @Override
    public boolean admitsCheckpoint() {
        return checkpoints.tryAcquire(System.nanoTime());
    }

    @Override
    public void execute(Runnable task) {
        run(task, threads);
    }

    @Override
    public void executeCheckpoint(Runnable task) {
        run(task, checkpointers);
    }

    @Override
    public void executeLongRunning(Runnable task) {
        run(task, cleaner);
    }

    /** Half of the free space is reserved for concurrent appends. */
    @Override
    public long spaceAvailableIn(Path directory) throws IOException {
        return Files.getFileStore(directory).getUsableSpace() / 2;
    }

    private static void run(Runnable task, ExecutorService on) {
        try {
            on.execute(task);
        } catch (RejectedExecutionException closed) {
            assert on.isShutdown();
        }
    }

    @Override
    public void close() {
        threads.shutdown();
        checkpointers.shutdown();
        cleaner.shutdown();
        try {
            if (!threads.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    || !checkpointers.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("flushing did not end within " + CLOSE_TIMEOUT);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
