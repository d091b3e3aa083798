package io.flotilla.raftlog.raft.ratis;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.RaftSettings;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.impl.Place;
import org.jspecify.annotations.Nullable;

/**
 * This line holds a leader's proposals from the moment at which they have a place in its log until they are answered.
 *
 * <p>Threading: safe for all threads; answers are given outside the lock.
 */
final class OpenProposals {
    private record Open(Place place, int bytes, long dueNanos, CompletableFuture<Object> answer) {}

    private final GroupId group;
    private final RaftSettings.Proposals limits;

    @GuardedBy("this")
    private final Deque<Open> line = new ArrayDeque<>();

    @GuardedBy("this")
    private long bytes;

    OpenProposals(GroupId group, RaftSettings.Proposals limits) {
        this.group = group;
        this.limits = limits;
    }

    /**
     * Adds a proposal behind all others.
     *
     * @throws Refused if too much is open already
     */
    synchronized void add(Place place, int entryBytes, long nowNanos, CompletableFuture<Object> answer) {
        if (line.size() >= limits.pendingMax() || bytes + entryBytes > limits.pendingBytesMax()) {
            throw RatisErrors.overloaded(group, line.size(), bytes);
        }
        line.add(new Open(place, entryBytes, nowNanos + limits.timeout().toNanos(), answer));
        bytes += entryBytes;
    }

    /** Returns who waits for a committed entry; null if it was not proposed here. */
    synchronized @Nullable CompletableFuture<Object> take(LogPosition committed) {
        Open first = line.peek();
        if (first == null
                || first.place().index() != committed.index()
                || first.place().term() != committed.term()) {
            return null;
        }
        line.remove();
        bytes -= first.bytes();
        return first.answer();
    }

    /** Fails all, since the leadership has ended. */
    void fail(RuntimeException reason) {
        List<Open> failed;
        synchronized (this) {
            failed = List.copyOf(line);
            line.clear();
            bytes = 0;
        }
        failed.forEach(open -> open.answer().completeExceptionally(reason));
    }

    synchronized boolean hasOverdue(long nowNanos) {
        return !line.isEmpty() && nowNanos - line.element().dueNanos() >= 0;
    }

    /** Fails those whose time is up. They still count against the limits, since their entries are still in the log. */
    void expire(long nowNanos) {
        List<Open> overdue;
        synchronized (this) {
            overdue = line.stream()
                    .filter(open ->
                            nowNanos - open.dueNanos() >= 0 && !open.answer().isDone())
                    .toList();
        }
        overdue.forEach(open -> open.answer()
                .completeExceptionally(
                        RatisErrors.timeout(group, limits.timeout().toMillis())));
    }
}
