package io.flotilla.chaos.workload;

import java.util.SplittableRandom;

/**
 * What one producer sends.
 *
 * @param recordsPerSecond on average, above 0
 * @param runMax the most records sent to one partition in a row; a run is usually short, and never more than 5 s of
 *     sends
 * @param keys             different keys, 1 or more
 * @param payloadBytesMax  of a value beyond its envelope, 0 to 1 MiB; most are much smaller
 * @param inFlightMax the most records without a response, after which the producer waits
 * @param compacted whether the topic is compacted, so that keys are skewed and recorded, and some records are tombstones
 */
public record SendSettings(
        double recordsPerSecond, int runMax, int keys, int payloadBytesMax, int inFlightMax, boolean compacted) {
    private static final int TOMBSTONE_EVERY = 5;
    private static final int LONG_RUN_EVERY = 20;
    private static final int SHORT_RUN_MAX = 10;

    /** Limits a run, since other partitions get nothing while the rate limiter catches up with it. */
    private static final double LONG_RUN_SECONDS_MAX = 5;

    public SendSettings {
        if (!(recordsPerSecond > 0) || runMax < 1 || keys < 1 || inFlightMax < 1) {
            throw new IllegalArgumentException("rate " + recordsPerSecond + ", runs of " + runMax + ", keys " + keys
                    + ", in flight " + inFlightMax + ": each must be above 0");
        }
        if (payloadBytesMax < 0 || payloadBytesMax > 1 << 20) {
            throw new IllegalArgumentException("payloads of " + payloadBytesMax + " bytes are outside [0, 1 MiB]");
        }
    }

    /** Creates settings for a topic that is not compacted. */
    public SendSettings(double recordsPerSecond, int runMax, int keys, int payloadBytesMax, int inFlightMax) {
        this(recordsPerSecond, runMax, keys, payloadBytesMax, inFlightMax, false);
    }

    /**
     * Picks the next key. For a compacted topic, low keys are much more frequent than high ones. Some keys then have many
     * records to remove, and others have one old record that must survive every compaction.
     */
    int key(SplittableRandom random) {
        return random.nextInt(compacted ? (int) Math.pow(keys + 1.0, random.nextDouble()) : keys);
    }

    boolean isTombstone(SplittableRandom random) {
        return compacted && random.nextInt(TOMBSTONE_EVERY) == 0;
    }

    int runLength(SplittableRandom random) {
        double longest = Math.max(SHORT_RUN_MAX, recordsPerSecond * LONG_RUN_SECONDS_MAX);
        double max = random.nextInt(LONG_RUN_EVERY) == 0 ? longest : SHORT_RUN_MAX;
        return 1 + random.nextInt((int) Math.min(runMax, max));
    }
}
