package io.flotilla.raftlog.index;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Limits the number of index rebuilds within a sliding window. The caller supplies the time. Not thread-safe. */
final class RebuildLimit {
    static final int REBUILDS_MAX = 5;
    static final Duration WINDOW = Duration.ofMinutes(5);

    private final Deque<Long> rebuiltAtNanos = new ArrayDeque<>();

    boolean allows(long nowNanos) {
        while (!rebuiltAtNanos.isEmpty() && nowNanos - rebuiltAtNanos.peekFirst() >= WINDOW.toNanos()) {
            rebuiltAtNanos.removeFirst();
        }
        return rebuiltAtNanos.size() < REBUILDS_MAX;
    }

    void recordRebuild(long nowNanos) {
        rebuiltAtNanos.addLast(nowNanos);
    }
}
