package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.background.DaemonThreads;
import io.flotilla.raftlog.background.PollSet;
import io.flotilla.raftlog.background.RateLimiter;
import io.flotilla.raftlog.background.WorkerPool;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftSettings;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that all groups of a host share: the pool that runs the members' serial tasks, a timer, a few workers for
 * slow tasks, and one thread that notifies state machines of leadership changes and failures. The queues are bounded
 * because a group queues at most one task of each kind, and a request at most its timeout.
 */
final class HostThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HostThreads.class);
    private static final long CLOSE_SECONDS = 10;

    /** This many members can block on the disk or a lock before the others are delayed. */
    private static final int MEMBER_THREADS_MAX = 64;

    /** The idle members that each tick polls. They only wait for a checkpoint that is due by time. */
    private static final int IDLE_POLLS_MAX = 32;

    /** The checkpoints in each checkpoint interval that are due only by time. */
    private static final int CHECKPOINTS_MAX = 64;

    private final RateLimiter checkpoints;
    private final PollSet polls = new PollSet(IDLE_POLLS_MAX);
    private final WorkerPool memberPool;
    private final ScheduledThreadPoolExecutor timer;
    private final ThreadPoolExecutor work;
    private final ThreadPoolExecutor notifications;

    HostThreads(PeerId self, RaftSettings settings) {
        int workThreads = settings.work().threads();
        this.checkpoints =
                new RateLimiter(CHECKPOINTS_MAX, settings.checkpoints().interval(), System.nanoTime());
        memberPool = new WorkerPool(
                Math.min(MEMBER_THREADS_MAX, Runtime.getRuntime().availableProcessors()),
                MEMBER_THREADS_MAX,
                named(self + "-raft-tasks"));
        timer = new ScheduledThreadPoolExecutor(1, named(self + "-raft-timer"));
        // Each request sets a timeout and nearly all cancel it.
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        work = DaemonThreads.pool(workThreads, named(self + "-raft-work"));
        notifications = DaemonThreads.pool(1, named(self + "-raft-notify"));
    }

    Executor memberPool() {
        return memberPool;
    }

    ScheduledThreadPoolExecutor timer() {
        return timer;
    }

    /** Returns the members' periodic checks, which run on the timer. */
    PollSet polls() {
        return polls;
    }

    boolean admitsCheckpoint(long nowNanos) {
        return checkpoints.tryAcquire(nowNanos);
    }

    ExecutorService work() {
        return work;
    }

    ExecutorService notifications() {
        return notifications;
    }

    /** Waits for the queued tasks to finish. */
    @Override
    public void close() {
        timer.shutdownNow();
        stop(work, "work");
        memberPool.close();
        stop(notifications, "notices");
    }

    static ThreadFactory named(String prefix) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, prefix + "-" + count.incrementAndGet());
            thread.setDaemon(true);
            thread.setUncaughtExceptionHandler((dying, failure) -> LOG.error("{} failed", dying.getName(), failure));
            return thread;
        };
    }

    static void stop(ExecutorService executor, String name) {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.error("raft {} threads still busy after {} s", name, CLOSE_SECONDS);
                executor.shutdownNow();
            }
        } catch (InterruptedException interrupted) {
            executor.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
