package io.flotilla.metadata.replica;

import io.flotilla.raftlog.background.BackgroundTask;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs one task on its own thread after each wake-up. Wake-ups that arrive before the next run starts are coalesced, so
 * at most one run is queued, however slow the task is.
 */
final class ConflatedTask implements AutoCloseable {
    private final BackgroundTask task;
    private final ThreadPoolExecutor thread;

    /** Starts no thread before the first wake. */
    ConflatedTask(String threadName, Runnable task) {
        this.task = new BackgroundTask(threadName, task::run);
        // A full queue holds a run that has not started and will see the latest state, so discarding loses nothing.
        this.thread = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(1),
                work -> {
                    Thread worker = new Thread(work, threadName);
                    worker.setDaemon(true);
                    return worker;
                },
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Does nothing once closed. */
    void wake() {
        thread.execute(task);
    }

    /** Waits without a timeout for the running and the queued run to finish. May be called twice. */
    @Override
    public void close() {
        thread.shutdown();
        boolean interrupted = false;
        while (true) {
            try {
                if (thread.awaitTermination(1, TimeUnit.MINUTES)) {
                    break;
                }
            } catch (InterruptedException whileWaiting) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
