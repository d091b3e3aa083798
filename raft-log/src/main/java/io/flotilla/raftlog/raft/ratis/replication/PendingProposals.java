package io.flotilla.raftlog.raft.ratis.replication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.mapping.RatisErrors;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.impl.UncachedTermIndex;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a leader's proposals that are in its log but not applied yet. It completes their futures, and bounds
 * their number and bytes.
 *
 * <p>Threading: thread-safe; futures are completed outside the lock.
 */
public final class PendingProposals {
    private record Pending(UncachedTermIndex termIndex, int bytes, long dueNanos, CompletableFuture<Object> result) {}

    private final GroupId group;
    private final RaftSettings.Proposals limits;

    @GuardedBy("this")
    private final Deque<Pending> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private long bytes;

    public PendingProposals(GroupId group, RaftSettings.Proposals limits) {
        this.group = group;
        this.limits = limits;
    }

    /**
     * Adds a proposal at the end of the queue.
     *
     * @throws Refused if too many proposals or bytes are pending
     */
    public synchronized void add(
            UncachedTermIndex termIndex, int entryBytes, long nowNanos, CompletableFuture<Object> result) {
        if (queue.size() >= limits.pendingMax() || bytes + entryBytes > limits.pendingBytesMax()) {
            throw RatisErrors.overloaded(group, queue.size(), bytes);
        }
        queue.add(new Pending(termIndex, entryBytes, nowNanos + limits.timeout().toNanos(), result));
        bytes += entryBytes;
    }

    /** Removes and returns the future of a committed entry; null if this member did not propose it. */
    public synchronized @Nullable CompletableFuture<Object> take(LogPosition committed) {
        Pending first = queue.peek();
        if (first == null
                || first.termIndex().index() != committed.index()
                || first.termIndex().term() != committed.term()) {
            return null;
        }
        queue.remove();
        bytes -= first.bytes();
        return first.result();
    }

    /** Fails all proposals, because the leader has stepped down. */
    public void fail(RuntimeException reason) {
        List<Pending> failed;
        synchronized (this) {
            failed = List.copyOf(queue);
            queue.clear();
            bytes = 0;
        }
        failed.forEach(open -> open.result().completeExceptionally(reason));
    }

    public synchronized boolean isEmpty() {
        return queue.isEmpty();
    }

    public synchronized boolean hasOverdue(long nowNanos) {
        return !queue.isEmpty() && nowNanos - queue.element().dueNanos() >= 0;
    }

    /**
     * Fails the proposals that have timed out. They still count against the limits, because their entries are still in
     * the log.
     */
    public void expire(long nowNanos) {
        List<Pending> overdue;
        synchronized (this) {
            overdue = queue.stream()
                    .filter(open ->
                            nowNanos - open.dueNanos() >= 0 && !open.result().isDone())
                    .toList();
        }
        overdue.forEach(open -> open.result()
                .completeExceptionally(
                        RatisErrors.timeout(group, limits.timeout().toMillis())));
    }
}
