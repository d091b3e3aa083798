package io.flotilla.raftlog.background;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread pool that runs short tasks in FIFO order on as few threads as can keep up. Waking a thread costs more than
 * most steps in processing a Raft entry, so a task waits for a worker that is already running.
 *
 * <p>A task may still block. While tasks are queued, a monitor checks the queue and starts another worker if the
 * queue has not advanced enough. It checks every {@value #MONITOR_MILLIS_MIN} ms while it has to do that, and otherwise
 * backs off to {@value #MONITOR_MILLIS_MAX} ms, because each check wakes a thread.
 *
 * <p>The callers bound the queue: each has at most a fixed number of tasks in it.
 *
 * <p>Threading: thread-safe.
 */
public final class WorkerPool implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerPool.class);
    private static final long MONITOR_MILLIS_MIN = 2;
    private static final long MONITOR_MILLIS_MAX = 5;

    /** The monitor's interval grows by a millisecond after this many checks that found the workers keeping up. */
    private static final int CHECKS_PER_STEP = 16;

    private static final long IDLE_SECONDS = 30;
    private static final long CLOSE_SECONDS = 5;
    private static final long NOT_DEFERRED = -1;

    /** Queued tasks per running worker above which another worker starts on a free processor. */
    private static final int WAITING_PER_THREAD = 4;

    private final int processors;
    private final int threadsMax;
    private final ThreadPoolExecutor threads;

    @GuardedBy("this")
    private final Queue<Runnable> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private final Queue<Deferred> deferred = new ArrayDeque<>();

    /** The tasks that were taken from {@link #queue}. */
    @GuardedBy("this")
    private long dequeued;

    /** The tasks that were taken from both queues. */
    @GuardedBy("this")
    private long taken;

    @GuardedBy("this")
    private int working;

    @GuardedBy("this")
    private boolean monitored;

    @GuardedBy("this")
    private long checksSinceHelp;

    /**
     * @param processors the maximum number of workers while none of them blocks
     * @param threadsMax the maximum number of workers when some block
     */
    public WorkerPool(int processors, int threadsMax, ThreadFactory factory) {
        this.processors = processors;
        this.threadsMax = threadsMax;
        // The worker count bounds the number of threads.
        this.threads = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), factory);
    }

    /** The action of a {@link DeferredTask}, which runs when {@link #dequeued} has reached the end of its batch. */
    private record Deferred(Runnable task, long batchEnd) {}

    /** Queues a task. If no thread can be created, the task stays queued until the next one is submitted. */
    @Override
    public void execute(Runnable task) {
        submit(task, NOT_DEFERRED);
    }

    private void submit(Runnable task, long batchEnd) {
        if (threads.isShutdown()) {
            throw new RejectedExecutionException("the pool is closed");
        }
        boolean needsWorker;
        boolean needsWatcher;
        synchronized (this) {
            if (batchEnd == NOT_DEFERRED) {
                queue.add(task);
            } else {
                deferred.add(new Deferred(task, batchEnd));
            }
            needsWorker = working == 0 || (working < processors / 2 && waiting() > working * WAITING_PER_THREAD);
            needsWatcher = !monitored && (!needsWorker || waiting() > 1);
            working += needsWorker ? 1 : 0;
            monitored |= needsWatcher;
        }
        if (needsWorker) {
            DeferredTask.afterBatch(this::startWorker); // a new object, so that each start counts
        }
        if (needsWatcher && !tryStart(this::monitor)) {
            synchronized (this) {
                monitored = false;
            }
        }
    }

    @GuardedBy("this")
    private int waiting() {
        return queue.size() + deferred.size();
    }

    private void startWorker() {
        if (!tryStart(this::work)) {
            synchronized (this) {
                working--;
            }
        }
    }

    private boolean tryStart(Runnable role) {
        try {
            threads.execute(role);
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        } catch (Error noThread) {
            LOG.error("tasks are waiting, because no thread is available: {}", noThread.toString());
            return false;
        }
    }

    /** A worker's batch: the tasks that were queued when its current task started. Confined to that worker. */
    private static final class Batch {
        private long end;
    }

    private void work() {
        Batch batch = new Batch();
        DeferredTask.deferTo(task -> submit(task, batch.end));
        for (Runnable task = next(batch); task != null; task = next(batch)) {
            try {
                task.run();
            } catch (RuntimeException | Error failure) {
                LOG.error("a task failed", failure);
            }
            Thread.interrupted(); // an interrupt was meant for that task, not for the next
        }
    }

    private synchronized @Nullable Runnable next(Batch batch) {
        if (waiting() == 0) {
            working--;
            return null;
        }
        taken++;
        batch.end = dequeued + queue.size();
        if (!deferred.isEmpty() && deferred.element().batchEnd() <= dequeued) {
            return deferred.remove().task();
        }
        dequeued++;
        return queue.remove();
    }

    private void monitor() {
        while (!threads.isShutdown()) {
            long takenBefore;
            int waitingBefore;
            long millis;
            synchronized (this) {
                takenBefore = taken;
                waitingBefore = waiting();
                millis = Math.min(MONITOR_MILLIS_MAX, MONITOR_MILLIS_MIN + checksSinceHelp++ / CHECKS_PER_STEP);
            }
            // The blocker lets the watchdog recognize this wait without a stack.
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(millis));
            synchronized (this) {
                long moved = taken - takenBefore;
                if (moved == 0 && waiting() == 0) {
                    monitored = false;
                    return;
                }
                if (moved >= waitingBefore || working >= (moved == 0 ? threadsMax : processors)) {
                    continue;
                }
                checksSinceHelp = 0;
                working++;
            }
            startWorker();
        }
    }

    /** Rejects new tasks and waits briefly for the queued ones. */
    @Override
    public void close() {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("shared threads are still busy after {} s", CLOSE_SECONDS);
                threads.shutdownNow();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
