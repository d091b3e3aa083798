package io.flotilla.raftlog.background;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A short task that waits until the calling thread has finished its current batch of work, and runs once for all
 * requests until then. It is meant for waking another thread, which then finds the whole batch instead of its first item.
 * A thread outside a batch runs it at once.
 *
 * <p>A batch is a call of {@link #batch}, or the tasks that were queued in a {@link WorkerPool} when the calling task started. The
 * tasks that those schedule come later, so a follower's acknowledgment does not wait until it has applied entries.
 *
 * <p>Threading: thread-safe.
 */
public final class DeferredTask {
    private static final ThreadLocal<@Nullable Executor> AFTER_BATCH = new ThreadLocal<>();

    private final Runnable action;
    private final AtomicBoolean queuedInPool = new AtomicBoolean();

    /** @param action several threads may run it at once */
    public DeferredTask(Runnable action) {
        this.action = action;
    }

    /** The tasks that one call of {@link #batch} has requested, each once. */
    private static final class Batch implements Executor {
        private final Set<Runnable> requested = new LinkedHashSet<>();

        @Override
        public void execute(Runnable task) {
            requested.add(task);
        }

        /** A failure skips no task. */
        void runRequested() {
            try {
                while (!requested.isEmpty()) {
                    Runnable first = requested.iterator().next();
                    requested.remove(first);
                    first.run();
                }
            } finally {
                if (!requested.isEmpty()) {
                    runRequested();
                }
            }
        }
    }

    /** Guarantees that the action starts after this call. */
    public void request() {
        Executor afterBatch = AFTER_BATCH.get();
        if (afterBatch == null || afterBatch instanceof Batch) {
            afterBatch(action);
        } else if (!queuedInPool.get() && queuedInPool.compareAndSet(false, true)) {
            try {
                afterBatch.execute(this::runQueued);
            } catch (RejectedExecutionException closing) {
                runQueued();
            }
        }
    }

    private void runQueued() {
        queuedInPool.set(false);
        action.run();
    }

    /** Runs work as one batch, and then the tasks that it has requested. */
    public static void batch(Runnable work) {
        if (AFTER_BATCH.get() != null) {
            work.run();
            return;
        }
        Batch batch = new Batch();
        batch.execute(work);
        AFTER_BATCH.set(batch);
        try {
            batch.runRequested();
        } finally {
            AFTER_BATCH.set(null);
        }
    }

    /** Runs the tasks that the caller's {@link #batch} has requested so far. Call it before waiting for their effects. */
    public static void runRequested() {
        if (AFTER_BATCH.get() instanceof Batch batch) {
            batch.runRequested();
        }
    }

    /** Runs a task after the caller's {@link #batch}, or at once on any other thread. */
    static void afterBatch(Runnable task) {
        if (AFTER_BATCH.get() instanceof Batch batch) {
            batch.execute(task);
        } else {
            task.run();
        }
    }

    /** Makes the calling thread pass its requests to its pool. */
    static void deferTo(Executor pool) {
        AFTER_BATCH.set(pool);
    }
}
