package io.flotilla.raftlog.background;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates named daemon threads that log uncaught exceptions, and stops their executors. */
public final class DaemonThreads {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonThreads.class);

    private static final long IDLE_SECONDS = 10;

    private DaemonThreads() {}

    public static ThreadFactory named(String name) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, name + "-" + count.incrementAndGet());
            thread.setDaemon(true);
            thread.setUncaughtExceptionHandler((dying, failure) -> LOG.error("{} failed", dying.getName(), failure));
            return thread;
        };
    }

    /** Returns a pool whose threads end when they are idle. The caller bounds its queue, and shuts it down. */
    public static ThreadPoolExecutor pool(int threadsMax, ThreadFactory factory) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threadsMax, threadsMax, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Drops the queued tasks, interrupts the running ones and waits for them. */
    public static void stop(ExecutorService threads, long seconds) {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(seconds, TimeUnit.SECONDS)) {
                LOG.warn("transport threads still busy after {} s", seconds);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
