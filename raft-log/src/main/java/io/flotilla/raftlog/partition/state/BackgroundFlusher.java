package io.flotilla.raftlog.partition.state;

import io.flotilla.raftlog.background.BackgroundTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The threads that sync partitions in the background, so that no apply thread waits for the disk.
 *
 * <p>Threading: thread-safe.
 */
public final class BackgroundFlusher implements FlushScheduler, AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final ScheduledThreadPoolExecutor threads;
    private final long intervalMillis;

    /** The log cleaner's thread, started by the first compaction. Its queue holds each open replica at most once. */
    private final ExecutorService cleaner = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "flotilla-cleaner");
        thread.setDaemon(true);
        return thread;
    });

    public BackgroundFlusher(int threadCount, Duration interval) {
        AtomicInteger number = new AtomicInteger();
        this.threads = new ScheduledThreadPoolExecutor(threadCount, task -> {
            Thread thread = new Thread(task, "flotilla-flush-" + number.getAndIncrement());
            thread.setDaemon(true);
            return thread;
        });
        this.threads.setRemoveOnCancelPolicy(true);
        this.threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        this.intervalMillis = interval.toMillis();
    }

    @Override
    public PeriodicTask schedulePeriodic(Runnable task, int seed) {
        long firstDelay = Math.floorMod(seed, intervalMillis);
        ScheduledFuture<?> repetition = threads.scheduleWithFixedDelay(
                new BackgroundTask("flushing a replica", task::run), firstDelay, intervalMillis, TimeUnit.MILLISECONDS);
        return () -> repetition.cancel(false);
    }

    @Override
    public void execute(Runnable task) {
        run(task, threads);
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
        cleaner.shutdown();
        try {
            if (!threads.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("flushing did not end within " + CLOSE_TIMEOUT);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
