package io.flotilla.chaos.check.log;

import java.util.Arrays;

/**
 * The past values of a bound that only grows. Recent changes are exact. Older ones, for some tens of seconds, are
 * coarse but never too high. A read is checked when it completes, against the bound at the time when it began.
 */
public final class LowerBoundHistory {
    /** The result for a time that is older than the history reaches. */
    static final long FORGOTTEN = Long.MIN_VALUE;

    private static final int FINE_MAX = 1_024;
    private static final int COARSE_MAX = 2_048;
    private static final long COARSE_NANOS = 20_000_000;

    private final Ring fine = new Ring(FINE_MAX);
    private final Ring coarse = new Ring(COARSE_MAX);
    private long value = -1;

    /** Raises the bound from the given time on. Times must not decrease; a lower value is ignored. */
    void raise(long nanos, long bound) {
        if (bound <= value) {
            return;
        }
        value = bound;
        fine.add(nanos, bound);
        if (coarse.isEmpty() || nanos - coarse.lastNanos() >= COARSE_NANOS) {
            coarse.add(nanos, bound);
        }
    }

    /** The newest bound, -1 at first. */
    public long now() {
        return value;
    }

    /** Returns the highest bound known before the given time, -1 if there was none, or {@link #FORGOTTEN}. */
    long before(long nanos) {
        long found = fine.before(nanos);
        return found != FORGOTTEN ? found : coarse.before(nanos);
    }

    private static final class Ring {
        private final int max;
        private long[] times = new long[8];
        private long[] values = new long[8];
        private int head;
        private int size;
        private boolean dropped;

        private Ring(int max) {
            this.max = max;
        }

        private boolean isEmpty() {
            return size == 0;
        }

        private long lastNanos() {
            return times[head + size - 1 & times.length - 1];
        }

        private void add(long nanos, long value) {
            if (size == times.length) {
                if (size < max) { // it has never wrapped: head is 0
                    times = Arrays.copyOf(times, 2 * size);
                    values = Arrays.copyOf(values, 2 * size);
                } else {
                    head = head + 1 & times.length - 1;
                    size--;
                    dropped = true;
                }
            }
            int slot = head + size & times.length - 1;
            times[slot] = nanos;
            values[slot] = value;
            size++;
        }

        private long before(long nanos) {
            int low = 0;
            int high = size; // the first entry that is not before
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (times[head + middle & times.length - 1] < nanos) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            if (low == 0) {
                return dropped ? FORGOTTEN : -1;
            }
            return values[head + low - 1 & times.length - 1];
        }
    }
}
