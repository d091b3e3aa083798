package io.flotilla.metadata;

/**
 * The range of feature levels that a broker's release supports. A level, like Kafka's {@code metadata.version}, defines
 * what the metadata and the messages between brokers may contain. The cluster is at one level, which an operator raises
 * once every broker supports the next.
 *
 * @param min 1 or more
 * @param max {@code min} or more
 */
public record FeatureLevels(int min, int max) {
    /** The level of the first clusters, and the only level of brokers that report none. */
    public static final int FIRST = 1;

    /**
     * From this level on, partitions expire producers by time, data directories are marked as unreadable by the first
     * release, and the metadata holds the brokers' Kafka addresses.
     */
    public static final int SECOND = 2;

    /** From this level on topics can be compacted, take batches of 16 MiB, and keep all of Kafka's settings. */
    public static final int THIRD = 3;

    /** From this level on the metadata can hold users, ACLs and quotas. */
    public static final int FOURTH = 4;

    /** From this level on no broker runs 0.2.0, compaction keeps batches compressed, settings change at run time, and there are
     * transactions. */
    public static final int FIFTH = 5;

    /** The range of a broker that reports none. */
    public static final FeatureLevels FIRST_ONLY = new FeatureLevels(FIRST, FIRST);

    /** The range of this release. */
    public static final FeatureLevels SUPPORTED = new FeatureLevels(FIRST, FIFTH);

    public FeatureLevels {
        if (min < FIRST || max < min) {
            throw new IllegalArgumentException("feature levels " + min + " to " + max + " are not within [" + FIRST
                    + ", " + Integer.MAX_VALUE + "] in this order");
        }
    }

    public boolean contains(int level) {
        return min <= level && level <= max;
    }

    /** {@code 1}, or {@code 1 to 3}. */
    @Override
    public String toString() {
        return min == max ? Integer.toString(min) : min + " to " + max;
    }
}
