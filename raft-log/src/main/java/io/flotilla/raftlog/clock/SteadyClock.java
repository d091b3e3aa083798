package io.flotilla.raftlog.clock;

/**
 * The cluster time, which drives deletion, expiry and replacement, and is stamped into replicated entries for that
 * purpose. It can be days away from the wall clock, so never compare the two. Outside of tests the only implementation
 * is {@link ClusterClock}.
 */
@FunctionalInterface
public interface SteadyClock {
    /** December 2026, when this was written. An earlier time means that the machine's clock is not set. */
    long EARLIEST_MILLIS = 1_796_083_200_000L;

    /** Milliseconds since the epoch. A later call returns less only after the clock was corrected. */
    long millis();

    /** Converts a time of this clock into the wall-clock time to show to a user. Both are milliseconds since the epoch. */
    default long toWallMillis(long millis) {
        return millis;
    }
}
