package io.flotilla.raftlog.clock;

import java.util.ArrayList;
import java.util.List;

/**
 * The history of the difference between this machine's wall clock and the cluster time. It converts a stored cluster time
 * into the date that a user expects to read. Nothing expires by it. Immutable.
 *
 * @param periods oldest first; the first one also applies to all earlier times
 */
record WallClockOffsets(List<Period> periods) {
    /** Beyond this many the oldest period is dropped, and its times are converted with the offset of the next one. */
    static final int PERIODS_MAX = 30;

    /** A smaller change is ignored, so that a stored time is shown as the same date on every request. */
    private static final long CHANGE_MILLIS_MIN = 1_000;

    static final WallClockOffsets UNKNOWN = new WallClockOffsets(List.of());

    /** The history of a cluster time that has always been equal to the wall clock. */
    static final WallClockOffsets ZERO = new WallClockOffsets(List.of(new Period(0, 0)));

    /** After the cluster time {@code afterMillis}, the wall clock was ahead by {@code offsetMillis}. */
    record Period(long afterMillis, long offsetMillis) {}

    WallClockOffsets {
        periods = List.copyOf(periods);
    }

    /** Returns the history with an offset that applies to all cluster times after {@code afterMillis}. */
    WallClockOffsets with(long afterMillis, long offsetMillis) {
        long last = offsetAt(Long.MAX_VALUE);
        boolean changed = Math.abs(offsetMillis - last) >= CHANGE_MILLIS_MIN;
        if (!changed) {
            return periods.isEmpty() ? ZERO : this;
        }
        List<Period> kept = new ArrayList<>(periods);
        kept.removeIf(period -> period.afterMillis >= afterMillis);
        kept.add(new Period(afterMillis, offsetMillis));
        return new WallClockOffsets(kept.subList(Math.max(0, kept.size() - PERIODS_MAX), kept.size()));
    }

    /** Returns how far the wall clock was ahead at a cluster time; negative if it was behind. */
    long offsetAt(long clusterMillis) {
        for (int i = periods.size() - 1; i >= 0; i--) {
            if (i == 0 || periods.get(i).afterMillis < clusterMillis) {
                return periods.get(i).offsetMillis;
            }
        }
        return 0;
    }
}
