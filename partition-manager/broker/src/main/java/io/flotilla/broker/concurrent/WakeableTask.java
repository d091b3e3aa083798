package io.flotilla.broker.concurrent;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A serial task on a shared executor. It never runs concurrently with itself, and runs at least once more after each
 * {@link #wake}. Wakes are coalesced, so it occupies at most one entry of the executor's queue.
 *
 * <p>Threading: {@code wake} may be called by any thread and returns at once; state that only the body touches is confined to it.
 */
public final class WakeableTask {
    private static final Logger LOG = LoggerFactory.getLogger(WakeableTask.class);
    private static final int IDLE = 0;
    private static final int RUNNING = 1;
    private static final int RUNNING_AND_WOKEN = 2;

    private final Executor executor;
    private final Runnable body;
    private final AtomicInteger state = new AtomicInteger(IDLE);

    public WakeableTask(Executor executor, Runnable body) {
        this.executor = executor;
        this.body = body;
    }

    public void wake() {
        int before = state.getAndUpdate(now -> now == IDLE ? RUNNING : RUNNING_AND_WOKEN);
        if (before == IDLE) {
            submit();
        }
    }

    private void submit() {
        try {
            executor.execute(this::run);
        } catch (RejectedExecutionException shuttingDown) {
            // The broker has shut its executors down, so nobody waits for this task.
            state.set(IDLE);
        } catch (Error noThread) { // the next wake tries again
            state.set(IDLE);
            LOG.error("no thread is available for a stream's task", noThread);
        }
    }

    private void run() {
        state.set(RUNNING); // wakes up to here are served by this run
        try {
            body.run();
        } catch (RuntimeException | Error bug) { // outermost loop: the next wake must find the task alive
            LOG.error("a stream's task failed", bug);
        }
        if (!state.compareAndSet(RUNNING, IDLE)) {
            submit(); // requeued at the tail, so that busy streams share the threads
        }
    }
}
