package io.flotilla.broker.wiring;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The request pool and the timer that a broker's listeners share. */
final class BrokerThreads implements AutoCloseable {
    private static final int STATUS_THREADS = 4;

    private final ThreadPoolExecutor requests;
    private final ThreadPoolExecutor status;
    private final ScheduledThreadPoolExecutor timer;

    /**
     * @param requestThreads 1 or more. Their queue needs no bound: it holds at most a few tasks for each open call, and the calls
     *     of each connection are limited.
     */
    BrokerThreads(int nodeId, int requestThreads) {
        requests = pool(requestThreads, "broker-" + nodeId + "-request");
        status = pool(STATUS_THREADS, "broker-" + nodeId + "-status");
        timer = new ScheduledThreadPoolExecutor(1, named("broker-" + nodeId + "-timer"));
        timer.setRemoveOnCancelPolicy(true);
    }

    private static ThreadPoolExecutor pool(int threads, String name) {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(threads, threads, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), named(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private static ThreadFactory named(String prefix) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, prefix + "-" + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Returns the pool that runs requests: batch validation, disk reads and responses. */
    ExecutorService requests() {
        return requests;
    }

    /** Returns the pool that reports this broker's state, even while all request threads wait for the disk. */
    ExecutorService status() {
        return status;
    }

    /** Returns the number of requests and stream tasks that wait for a thread. */
    int requestsWaiting() {
        return requests.getQueue().size();
    }

    /** Returns the scheduler for short tasks. */
    ScheduledExecutorService timer() {
        return timer;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        requests.shutdown();
        status.shutdown();
    }
}
