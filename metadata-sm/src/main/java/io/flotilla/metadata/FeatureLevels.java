package io.flotilla.metadata;

import io.flotilla.raftlog.feature.Feature;
import java.util.stream.Stream;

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

    /** The range of a broker that reports none. */
    public static final FeatureLevels FIRST_ONLY = new FeatureLevels(FIRST, FIRST);

    /** The range of this release, which ends at the level of its newest {@link Feature}. */
    public static final FeatureLevels SUPPORTED = new FeatureLevels(
            FIRST, Stream.of(Feature.values()).mapToInt(Feature::level).max().orElseThrow());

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
