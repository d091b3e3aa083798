package io.flotilla.raftlog.raft.ratis.replication;

import io.flotilla.raftlog.background.SerialTaskExecutor.SerialTask;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits the bytes that all groups together have in flight to one peer, which gives backpressure from a slow follower.
 * An appender that finds the budget exhausted is rescheduled later, in FIFO order. The last request may exceed the
 * limit.
 *
 * <p>Threading: thread-safe.
 */
public final class PeerBudget {
    private final long bytesMax;
    private final Set<SerialTask> waiting = new LinkedHashSet<>();
    private long usedBytes;

    public PeerBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns whether a request may be sent now. If not, the task is scheduled when capacity is released. */
    synchronized boolean hasCapacity(SerialTask serialTask) {
        if (usedBytes < bytesMax) {
            return true;
        }
        waiting.add(serialTask);
        return false;
    }

    synchronized void acquire(long bytes) {
        usedBytes += bytes;
    }

    void release(long bytes) {
        if (bytes == 0) {
            return;
        }
        for (SerialTask next : releaseAndTakeWaiters(bytes)) {
            next.schedule();
        }
    }

    /** Returns all waiters. One that finds the budget exhausted again goes to the end of the queue. */
    private synchronized List<SerialTask> releaseAndTakeWaiters(long bytes) {
        usedBytes -= bytes;
        if (usedBytes >= bytesMax || waiting.isEmpty()) {
            return List.of();
        }
        List<SerialTask> called = List.copyOf(new ArrayDeque<>(waiting));
        waiting.clear();
        return called;
    }

    synchronized long usedBytes() {
        return usedBytes;
    }
}
