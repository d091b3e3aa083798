package io.flotilla.raftlog.raft.ratis.follower;

import io.flotilla.raftlog.background.SerialTaskExecutor;
import io.flotilla.raftlog.background.SerialTaskExecutor.SerialTask;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * The bounded FIFO queue of one group's incoming AppendEntries requests. Each run of its serial task handles one
 * request, so that groups share the worker pool fairly.
 *
 * <p>Threading: thread-safe.
 */
final class GroupQueue {
    /** More than two leaders have in flight during a leader change, heartbeats included. */
    private static final int QUEUED_MAX = 64;

    private final Queue<Runnable> queued = new ArrayBlockingQueue<>(QUEUED_MAX);
    private final SerialTask serialTask;

    GroupQueue(SerialTaskExecutor executor) {
        this.serialTask = executor.register(this::runNext);
    }

    /** @return false if the queue is full */
    boolean offer(Runnable entry) {
        if (!queued.offer(entry)) {
            return false;
        }
        serialTask.schedule();
        return true;
    }

    private void runNext() {
        @Nullable Runnable next = queued.poll();
        if (next != null) {
            if (!queued.isEmpty()) {
                serialTask.schedule();
            }
            next.run();
        }
    }
}
