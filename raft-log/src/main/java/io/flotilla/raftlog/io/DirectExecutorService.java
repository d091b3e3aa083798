package io.flotilla.raftlog.io;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs each task immediately on the calling thread. It owns no resources, so it never shuts down. */
final class DirectExecutorService extends AbstractExecutorService {
    static final DirectExecutorService INSTANCE = new DirectExecutorService();

    private DirectExecutorService() {}

    @Override
    public void execute(Runnable task) {
        task.run();
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return false;
    }
}
