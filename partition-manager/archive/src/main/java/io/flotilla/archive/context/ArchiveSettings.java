package io.flotilla.archive.context;

import io.flotilla.archive.store.S3Settings;
import io.flotilla.archive.store.StoreUrl;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a broker's archive.
 *
 * @param url empty if the broker uploads nothing; it can still read what a restore has left in another store
 * @param interval the time between two restore points
 * @param retention how long restore points are kept
 * @param fetchBytesPerSecond the rate at which remote records are loaded for consumers, at most
 * @param cacheBytes the memory for remote records
 */
public record ArchiveSettings(
        Optional<StoreUrl> url,
        S3Settings s3,
        Duration interval,
        Duration retention,
        long uploadBytesPerSecond,
        long fetchBytesPerSecond,
        long cacheBytes) {
    /** A backup is reported as old after this many intervals. */
    private static final int INTERVALS_MAX = 10;

    public Duration ageMax() {
        return interval.multipliedBy(INTERVALS_MAX);
    }

    /** Returns the time between two sweeps, which is an hour by default. */
    public Duration sweepInterval() {
        return Duration.ofMillis(Math.max(1_000, Math.min(3_600_000, retention.toMillis() / 24)));
    }
}
