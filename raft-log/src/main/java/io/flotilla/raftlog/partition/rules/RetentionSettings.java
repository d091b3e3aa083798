package io.flotilla.raftlog.partition.rules;

/**
 * A partition's retention by time and size, with Kafka's meaning.
 *
 * @param retentionMillis a segment is deleted when its latest record is older; in milliseconds, 0 or more, or
 *     {@link #UNLIMITED}
 * @param retentionBytes the oldest segments are deleted as long as the remainder is at least this large; in bytes per
 *     partition, 0 or more, or {@link #UNLIMITED}
 */
public record RetentionSettings(long retentionMillis, long retentionBytes) {
    public static final long UNLIMITED = -1;

    /** Seven days, with no size limit. */
    public static final RetentionSettings DEFAULT = new RetentionSettings(7L * 24 * 3_600 * 1_000, UNLIMITED);

    public RetentionSettings {
        if (retentionMillis < UNLIMITED) {
            throw new IllegalArgumentException("retention.ms " + retentionMillis + " is below -1, which is unlimited");
        }
        if (retentionBytes < UNLIMITED) {
            throw new IllegalArgumentException(
                    "retention.bytes " + retentionBytes + " is below -1, which is unlimited");
        }
    }
}
