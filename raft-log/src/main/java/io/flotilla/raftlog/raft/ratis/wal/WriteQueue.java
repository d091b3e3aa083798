package io.flotilla.raftlog.raft.ratis.wal;

import static org.apache.ratis.util.Preconditions.assertTrue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The writes that wait for the {@link WalWriter}. Hard state comes before entries, so a full log delays no election.
 *
 * <p>It needs no bound, because leaders limit their pending proposals and the bytes in flight to a follower.
 *
 * <p>Threading: thread-safe; only the writer removes or reorders writes.
 */
final class WriteQueue {
    /** The states, in the order in which a queue passes through them. */
    enum State {
        OPEN,
        /** New writes are rejected, and the queued ones no longer wait for space. */
        DRAINING,
        /** The queue is empty and stays so. */
        CLOSED
    }

    @GuardedBy("this")
    private final Queue<Write> hardStates = new ArrayDeque<>();

    @GuardedBy("this")
    private final Queue<Write> entries = new ArrayDeque<>();

    @GuardedBy("this")
    private State state = State.OPEN;

    synchronized State state() {
        return state;
    }

    /** Adds a write, or returns false if the queue is no longer open. */
    synchronized boolean offer(Write write) {
        return state == State.OPEN && (write.log == null ? hardStates : entries).add(write);
    }

    synchronized @Nullable Write peek() {
        return hardStates.isEmpty() ? entries.peek() : hardStates.peek();
    }

    /** Removes a write that {@link #peek} has returned. Hard state may have passed it since. */
    synchronized void remove(Write write) {
        Queue<Write> queue = write.log == null ? hardStates : entries;
        assertTrue(queue.peek() == write, "a write left the queue out of order");
        queue.remove();
    }

    /**
     * Moves truncations and configurations ahead of the proposals of other members, and returns whether there were any.
     * They have a file of their own, and the entries that fill the log may need them to be removed or committed.
     */
    synchronized boolean letTruncationsPass() {
        Set<MemberLog> blocked = new HashSet<>();
        List<Write> waiting = new ArrayList<>();
        int count = entries.size();
        for (int i = 0; i < count; i++) {
            Write write = entries.remove();
            if (write.isProposal() || blocked.contains(write.log)) {
                blocked.add(write.log);
                waiting.add(write);
            } else {
                entries.add(write);
            }
        }
        entries.addAll(waiting);
        return waiting.size() < count;
    }

    synchronized void startDraining() {
        if (state == State.OPEN) {
            state = State.DRAINING;
        }
    }

    synchronized void finishDraining() {
        assertTrue(state == State.DRAINING, "the queue cannot close while it is %s", state);
        assertTrue(peek() == null, "the queue cannot close before it is empty");
        state = State.CLOSED;
    }
}
