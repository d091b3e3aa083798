package io.flotilla.client.consumer;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/**
 * Lets the application's thread wait for chunks, errors, resolved positions and wakeups.
 *
 * <p>Threading: thread-safe. It uses the {@link Fetcher}'s lock, so that a change and its signal are atomic.
 */
final class PollSignal {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Object lock;

    @GuardedBy("lock")
    private long changes;

    @GuardedBy("lock")
    private boolean woken;

    @GuardedBy("lock")
    private boolean endRequested;

    @GuardedBy("lock")
    private boolean closed;

    PollSignal(Object lock) {
        this.lock = lock;
    }

    /** Signals a change. */
    void changed() {
        synchronized (lock) {
            changes++;
            lock.notifyAll();
        }
    }

    /** Returns the number of changes so far. */
    long changes() {
        synchronized (lock) {
            return changes;
        }
    }

    /** Waits at most {@code nanos} for a change after {@link #changes} returned {@code seen}. */
    void awaitChange(long seen, long nanos) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + nanos;
        long left = nanos;
        synchronized (lock) {
            while (changes == seen && !closed && left > 0) {
                lock.wait(left / NANOS_PER_MILLI + 1);
                left = deadlineNanos - System.nanoTime();
            }
        }
    }

    void wakeup() {
        synchronized (lock) {
            woken = true;
            changed();
        }
    }

    /** Returns whether a wakeup is pending, and clears it. */
    boolean takeWakeup() {
        synchronized (lock) {
            boolean was = woken;
            woken = false;
            return was;
        }
    }

    void endPoll() {
        synchronized (lock) {
            endRequested = true;
            changed();
        }
    }

    /** Returns whether the poll was asked to return early, and clears that request. */
    boolean takeEndPoll() {
        synchronized (lock) {
            boolean was = endRequested;
            endRequested = false;
            return was;
        }
    }

    /** Ends all waiting. */
    void close() {
        synchronized (lock) {
            closed = true;
            changed();
        }
    }
}
