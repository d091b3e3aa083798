package io.flotilla.raftlog.partition;

import java.io.IOException;
import java.nio.file.Path;

/** Runs what makes partitions durable beside the threads that apply. */
interface Flusher {
    /** Stops the repetition; a run on its way goes on. */
    interface Repetition {
        void stop();
    }

    /**
     * Runs a task again and again, the flush interval between two runs.
     *
     * @param task must not throw
     * @param seed spreads the first runs of many tasks over the interval
     */
    Repetition repeat(Runnable task, int seed);

    /**
     * Runs a task soon; not at all once this is closed, when each state makes itself durable as it closes.
     *
     * @param task must not throw
     */
    void soon(Runnable task);

    /** Runs a task as {@link #soon} does that may take minutes, and so must hold up no flush. */
    default void aside(Runnable task) {
        soon(task);
    }

    /** Returns how many bytes such a task may write into a folder. */
    default long roomIn(Path folder) throws IOException {
        return Long.MAX_VALUE;
    }
}
