package io.flotilla.raftlog.background;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs many recurring tasks on a few shared threads, each task serially. A {@link SerialTask} never runs concurrently
 * with itself. Tasks run in the order in which they were scheduled, and a task that is scheduled again goes to the end
 * of the queue.
 *
 * <p>The queue holds each task at most once.
 */
public final class SerialTaskExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(SerialTaskExecutor.class);
    private static final int IDLE = 0;
    private static final int QUEUED = 1;
    private static final int RUNNING = 2;
    private static final int RUNNING_AND_SCHEDULED = 3;

    private final Executor threads;

    public SerialTaskExecutor(Executor threads) {
        this.threads = threads;
    }

    /**
     * Registers a task.
     *
     * @param work the body of one run; it must be short, and exceptions from it are logged
     */
    public SerialTask register(Runnable work) {
        return new SerialTask(work);
    }

    /** A registered task, of which at most one run is queued or running. */
    public final class SerialTask {
        private final Runnable work;
        private final AtomicInteger state = new AtomicInteger(IDLE);

        private SerialTask(Runnable work) {
            this.work = work;
        }

        /** Guarantees that a run starts after this call, even if one is in progress. */
        public void schedule() {
            while (true) {
                int now = state.get();
                if (now == QUEUED || now == RUNNING_AND_SCHEDULED) {
                    return;
                }
                if (now == RUNNING && state.compareAndSet(RUNNING, RUNNING_AND_SCHEDULED)) {
                    return;
                }
                if (now == IDLE && state.compareAndSet(IDLE, QUEUED)) {
                    enqueue();
                    return;
                }
            }
        }

        /**
         * Runs other work on the calling thread, mutually exclusive with this task. Returns false instead of waiting.
         */
        public boolean tryRunInline(Runnable other) {
            if (!state.compareAndSet(IDLE, RUNNING)) {
                return false;
            }
            runExclusively(other);
            return true;
        }

        private void enqueue() {
            try {
                threads.execute(this::runQueued);
            } catch (RejectedExecutionException closed) {
                state.set(IDLE);
            } catch (Throwable noThread) { // the next call to schedule tries again
                state.set(IDLE);
                LOG.error("no thread is available for a serial task: {}", noThread.toString());
            }
        }

        private void runQueued() {
            // The executor may have queued this run although it threw, and the task may have run since.
            if (state.compareAndSet(QUEUED, RUNNING)) {
                runExclusively(work);
            }
        }

        private void runExclusively(Runnable what) {
            try {
                what.run();
            } catch (RuntimeException | Error failure) {
                LOG.error("a serial task failed", failure);
            } finally {
                if (!state.compareAndSet(RUNNING, IDLE)) {
                    state.set(QUEUED);
                    enqueue();
                }
            }
        }
    }
}
