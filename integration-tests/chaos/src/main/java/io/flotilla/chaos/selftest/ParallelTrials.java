package io.flotilla.chaos.selftest;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Runs trials in the given order, several at a time. The parallelism affects only the order in which they finish.
 *
 * <p>Threading: trials run on threads of their own, and are handed over on the caller's, one by one.
 */
final class ParallelTrials {
    private ParallelTrials() {}

    /** Runs one trial. */
    @FunctionalInterface
    interface Runner {
        Trial run(TrialTask task) throws IOException;
    }

    /** Receives a finished trial. */
    @FunctionalInterface
    interface Listener {
        void accept(Trial trial) throws IOException;
    }

    /**
     * Returns when all are done. After a failure no more are begun; it is thrown once those under way have ended, so that
     * their clusters are gone.
     *
     * @param parallel at a time, 1 or more
     * @throws IOException if a trial or the listener throws it
     */
    static void run(List<TrialTask> tasks, int parallel, Runner runner, Listener done) throws IOException {
        ExecutorService threads = Executors.newFixedThreadPool(parallel);
        try {
            CompletionService<Trial> ended = new ExecutorCompletionService<>(threads);
            Iterator<TrialTask> open = tasks.iterator();
            @Nullable Throwable failure = null;
            int running = 0;
            while (running > 0 || (open.hasNext() && failure == null)) {
                while (running < parallel && open.hasNext() && failure == null) {
                    TrialTask task = open.next();
                    ended.submit(() -> runner.run(task));
                    running++;
                }
                try {
                    Trial trial = ended.take().get();
                    running--;
                    done.accept(trial);
                } catch (ExecutionException failed) {
                    running--;
                    failure = failed.getCause();
                } catch (IOException failed) {
                    failure = failed;
                }
            }
            if (failure instanceof IOException failed) {
                throw failed;
            }
            if (failure != null) {
                throw new IllegalStateException("a trial failed: " + failure.getMessage(), failure);
            }
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while trials were under way", interruption);
        } finally {
            threads.shutdown();
        }
    }
}
