package org.apache.ratis.server.impl;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** One member's view of the shared pool. Shutting it down rejects that member's tasks and leaves the pool running. */
final class BorrowedExecutor extends AbstractExecutorService {
    private final Executor threads;
    private volatile boolean closed;

    BorrowedExecutor(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        if (closed) {
            throw new RejectedExecutionException("the member has stopped");
        }
        threads.execute(task);
    }

    @Override
    public void shutdown() {
        closed = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return closed;
    }

    @Override
    public boolean isTerminated() {
        return closed;
    }

    /** Returns at once. A task that is still queued finds the member's log closed. */
    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return closed;
    }
}
