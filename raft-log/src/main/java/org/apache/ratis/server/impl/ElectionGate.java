package org.apache.ratis.server.impl;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

/**
 * The gate lets a few members of a host stand for election at a time, in the order in which their timeouts ended. An election
 * costs threads and syncs on every voter; hundreds at once would make each other fail, and make other groups miss their heartbeats.
 *
 * <p>Threading: safe for all threads.
 */
final class ElectionGate {
    static final int STANDING_MAX = 16;
    private static final long LOOK_MILLIS = 10;

    /** A member wants to stand through this. Neither method may block. */
    interface Candidate {
        /** Its turn has come; it stands if it still has a reason to. */
        void admit();

        boolean isStanding();
    }

    private record Admitted(Candidate candidate, long atNanos) {}

    private final long patienceNanos;
    private final LongSupplier nanoTime;
    private final ObjLongConsumer<Runnable> later;

    @GuardedBy("this")
    private final Queue<Candidate> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private final List<Admitted> standing = new ArrayList<>();

    @GuardedBy("this")
    private boolean looksLater;

    /**
     * @param patienceNanos an election that takes longer keeps no other waiting: its voters may be gone
     * @param later         runs a task after so many milliseconds
     */
    ElectionGate(long patienceNanos, LongSupplier nanoTime, ObjLongConsumer<Runnable> later) {
        this.patienceNanos = patienceNanos;
        this.nanoTime = nanoTime;
        this.later = later;
    }

    /** Admits the candidate once, now or later. */
    synchronized void enter(Candidate candidate) {
        waiting.add(candidate);
        admitSome();
    }

    private synchronized void look() {
        looksLater = false;
        admitSome();
    }

    @GuardedBy("this")
    private void admitSome() {
        long now = nanoTime.getAsLong();
        standing.removeIf(
                one -> now - one.atNanos() >= patienceNanos || !one.candidate().isStanding());
        while (standing.size() < STANDING_MAX && !waiting.isEmpty()) {
            Candidate next = waiting.remove();
            standing.add(new Admitted(next, now));
            next.admit();
        }
        if (!standing.isEmpty() && !looksLater) {
            looksLater = true;
            later.accept(this::look, LOOK_MILLIS);
        }
    }
}
