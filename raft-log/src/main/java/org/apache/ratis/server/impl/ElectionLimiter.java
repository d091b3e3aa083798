package org.apache.ratis.server.impl;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.apache.ratis.server.RaftServer;

/**
 * Limits how many members of a host run an election at a time, and admits them by priority, and then in the order of their timeouts. An
 * election costs threads and syncs on every voter. Hundreds at once would make each other fail and make other groups
 * miss heartbeats.
 *
 * <p>Threading: thread-safe.
 */
public final class ElectionLimiter {
    static final int CANDIDATES_MAX = 64;
    private static final long POLL_MILLIS = 10;

    /** A member that wants to start an election. No method may block. */
    public interface Candidate {
        /** Admits the member, which starts an election if it still needs one. */
        void admit();

        /** Returns whether its election is in progress, which includes committing the winner's first entry. */
        boolean isCampaigning();

        /** Makes it a follower again if it is still a candidate, which would otherwise repeat its rounds forever. */
        void abandon();

        Priority priority();
    }

    /** The order in which candidates are admitted. */
    public enum Priority {
        /** The other groups depend on this one. */
        FIRST,
        /** The group's other voters are expected to wait for this one. */
        PREFERRED,
        NORMAL;

        /** Returns the priority of a member's election. */
        public static Priority of(RaftServer.Division member, boolean preferred) {
            if (member.getStateMachine() instanceof HostedStateMachine machine && machine.electsFirst()) {
                return FIRST;
            }
            return preferred ? PREFERRED : NORMAL;
        }
    }

    private record Waiting(Candidate candidate, Priority priority, long number) {}

    private record Admitted(Candidate candidate, long atNanos) {}

    private final long slotTimeoutNanos;
    private final LongSupplier nanoTime;
    private final ObjLongConsumer<Runnable> later;

    @GuardedBy("this")
    private final Queue<Waiting> waiting =
            new PriorityQueue<>(Comparator.comparing(Waiting::priority).thenComparingLong(Waiting::number));

    @GuardedBy("this")
    private long entered;

    @GuardedBy("this")
    private boolean paused;

    @GuardedBy("this")
    private final List<Admitted> running = new ArrayList<>();

    @GuardedBy("this")
    private boolean pollScheduled;

    /**
     * @param slotTimeoutNanos the time after which an election gives its slot to one that waits, because its voters may be down
     * @param later schedules a task after a delay in milliseconds
     */
    ElectionLimiter(long slotTimeoutNanos, LongSupplier nanoTime, ObjLongConsumer<Runnable> later) {
        this.slotTimeoutNanos = slotTimeoutNanos;
        this.nanoTime = nanoTime;
        this.later = later;
    }

    /** Admits the candidate once, now or later. */
    public synchronized void enter(Candidate candidate) {
        waiting.add(new Waiting(candidate, candidate.priority(), entered++));
        if (!pollScheduled) {
            admitSome();
        }
    }

    /** Sets whether candidates must wait. */
    public synchronized void setPaused(boolean wanted) {
        paused = wanted;
        admitSome();
    }

    private synchronized void poll() {
        pollScheduled = false;
        admitSome();
    }

    @GuardedBy("this")
    private void admitSome() {
        long now = nanoTime.getAsLong();
        running.removeIf(one -> !one.candidate().isCampaigning());
        while (!paused && !waiting.isEmpty() && freeSlot(now)) {
            Candidate next = waiting.remove().candidate();
            running.add(new Admitted(next, now));
            next.admit();
        }
        if (!waiting.isEmpty() && !paused && !pollScheduled) {
            pollScheduled = true;
            later.accept(this::poll, POLL_MILLIS);
        }
    }

    /** Returns whether there is a slot, after taking the oldest from an election that has timed out if necessary. */
    @GuardedBy("this")
    private boolean freeSlot(long now) {
        if (running.size() == CANDIDATES_MAX && now - running.get(0).atNanos() >= slotTimeoutNanos) {
            running.remove(0).candidate().abandon();
        }
        return running.size() < CANDIDATES_MAX;
    }
}
