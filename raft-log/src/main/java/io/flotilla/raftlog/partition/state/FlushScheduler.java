package io.flotilla.raftlog.partition.state;

import java.io.IOException;
import java.nio.file.Path;

/** Schedules the background work that makes partitions durable, off the apply threads. */
public interface FlushScheduler {
    /** Returns whether a replica may write a checkpoint that is due only by time, and counts it if so. */
    default boolean admitsCheckpoint() {
        return true;
    }

    /** A scheduled periodic task. Stopping it does not interrupt a run in progress. */
    interface PeriodicTask {
        void stop();

        /** Reports that the task has work. Without this call it may run much less often than the flush interval. */
        default void activate() {}
    }

    /**
     * Runs a task periodically, with the flush interval between two runs.
     *
     * @param task must not throw
     */
    PeriodicTask schedulePeriodic(Runnable task);

    /**
     * Runs a task soon. After shutdown the task is dropped, since each state machine makes itself durable when it
     * closes.
     *
     * @param task must not throw
     */
    void execute(Runnable task);

    /** Like {@link #execute}, for a checkpoint. Many run at once, so that they share their syncs. */
    default void executeCheckpoint(Runnable task) {
        execute(task);
    }

    /** Like {@link #execute}, for a task that may take minutes and must not delay any flush. */
    default void executeLongRunning(Runnable task) {
        execute(task);
    }

    /** Returns how many bytes such a task may write into a directory. */
    default long spaceAvailableIn(Path directory) throws IOException {
        return Long.MAX_VALUE;
    }
}
