package org.apache.ratis.server.impl;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

/**
 * Limits how many members of a host run an election at a time, and admits them in the order of their timeouts. An
 * election costs threads and syncs on every voter. Hundreds at once would make each other fail and make other groups
 * miss heartbeats.
 *
 * <p>Threading: thread-safe.
 */
final class ElectionLimiter {
    static final int CANDIDATES_MAX = 16;
    private static final long POLL_MILLIS = 10;

    /** A member that wants to start an election. Neither method may block. */
    interface Candidate {
        /** Admits the member, which starts an election if it still needs one. */
        void admit();

        boolean isCampaigning();
    }

    private record Admitted(Candidate candidate, long atNanos) {}

    private final long slotTimeoutNanos;
    private final LongSupplier nanoTime;
    private final ObjLongConsumer<Runnable> later;

    @GuardedBy("this")
    private final Queue<Candidate> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private final List<Admitted> running = new ArrayList<>();

    @GuardedBy("this")
    private boolean pollScheduled;

    /**
     * @param slotTimeoutNanos the time after which an election frees its slot, because its voters may be down
     * @param later schedules a task after a delay in milliseconds
     */
    ElectionLimiter(long slotTimeoutNanos, LongSupplier nanoTime, ObjLongConsumer<Runnable> later) {
        this.slotTimeoutNanos = slotTimeoutNanos;
        this.nanoTime = nanoTime;
        this.later = later;
    }

    /** Admits the candidate once, now or later. */
    synchronized void enter(Candidate candidate) {
        waiting.add(candidate);
        admitSome();
    }

    private synchronized void poll() {
        pollScheduled = false;
        admitSome();
    }

    @GuardedBy("this")
    private void admitSome() {
        long now = nanoTime.getAsLong();
        running.removeIf(one ->
                now - one.atNanos() >= slotTimeoutNanos || !one.candidate().isCampaigning());
        while (running.size() < CANDIDATES_MAX && !waiting.isEmpty()) {
            Candidate next = waiting.remove();
            running.add(new Admitted(next, now));
            next.admit();
        }
        if (!running.isEmpty() && !pollScheduled) {
            pollScheduled = true;
            later.accept(this::poll, POLL_MILLIS);
        }
    }
}
