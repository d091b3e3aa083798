package io.flotilla.raftlog.partition.rules;

/**
 * The time that has passed for a partition according to its entries: the sum of the steps from each entry's time to the
 * next. A backward step counts as zero and a long one as {@link #STEP_MILLIS_MAX}, so that neither a leader's wrong
 * clock nor hours of unavailability expire the partition's producers. Replicas agree on it, since it depends only on
 * the log.
 *
 * @param stampMillis the time of the latest entry, in milliseconds since the epoch
 * @param millis the sum
 */
public record PartitionAge(long stampMillis, long millis) {
    static final long STEP_MILLIS_MAX = 10 * 60 * 1_000;

    PartitionAge at(long newestMillis) {
        if (newestMillis <= stampMillis) {
            return newestMillis == stampMillis ? this : new PartitionAge(newestMillis, millis);
        }
        long step = newestMillis - stampMillis; // negative on overflow
        return new PartitionAge(newestMillis, millis + (step < 0 ? STEP_MILLIS_MAX : Math.min(step, STEP_MILLIS_MAX)));
    }
}
