package io.flotilla.client;

import java.time.Duration;
import java.util.List;
import lombok.With;

/**
 * How a consumer prefetches and returns records.
 *
 * @param prefetchBytes how many bytes each leader may send ahead of what {@link Consumer#poll} has returned; 64 KiB to
 *     1 GiB. The consumer buffers at most this plus one chunk per leader
 * @param chunkBytes the soft limit of one message from a broker, in bytes; 1 KiB to 16 MiB
 * @param pollRecordsMax the maximum number of records per poll; 1 or more
 * @param outOfRange what to do when the next offset is outside its partition
 * @param heartbeatInterval how often a broker sends a heartbeat with the high watermarks on an idle stream; 100 ms to
 *     30 s. The stream is closed after three missed heartbeats
 * @param checkCrc whether to verify the checksum of each batch
 * @param largeValueBytesMax the memory limit for incomplete split values, across all partitions; 1 MiB to 1 GiB. A
 *     value that does not fit next to the others is fetched again later, and a larger value fails. See
 *     {@link ProducerSettings#largeValueBytesMax()}
 * @param largeValueTimeout how long the consumer waits for the next part of a value, once the partition is read to its
 *     end, before it assumes that the producer has failed and skips the value; 1 s or more, and more than the sum of
 *     the producers' block timeout and delivery timeout
 * @param interceptors called in this order for the records of each poll and for the group's commits
 * @param readUncommitted whether to get the records of open and aborted transactions too. Otherwise a partition ends where its oldest
 *     open transaction begins
 */
public record ConsumerSettings(
        @With int prefetchBytes,
        @With int chunkBytes,
        @With int pollRecordsMax,
        @With OutOfRangePolicy outOfRange,
        @With Duration heartbeatInterval,
        @With boolean checkCrc,
        @With int largeValueBytesMax,
        @With Duration largeValueTimeout,
        List<ConsumerInterceptor> interceptors,
        @With boolean readUncommitted) {
    /**
     * The defaults: 8 MiB of prefetch, chunks of 1 MiB, 500 records per poll, FAIL when out of range, a heartbeat every
     * second, CRC checks, and 64 MiB of incomplete values with a timeout of 5 min.
     */
    public static final ConsumerSettings DEFAULT = new ConsumerSettings(
            8 << 20,
            1 << 20,
            500,
            OutOfRangePolicy.FAIL,
            Duration.ofSeconds(1),
            true,
            64 << 20,
            Duration.ofMinutes(5),
            List.of());

    /** Creates the settings of a consumer of committed records. */
    public ConsumerSettings(
            int prefetchBytes,
            int chunkBytes,
            int pollRecordsMax,
            OutOfRangePolicy outOfRange,
            Duration heartbeatInterval,
            boolean checkCrc,
            int largeValueBytesMax,
            Duration largeValueTimeout,
            List<ConsumerInterceptor> interceptors) {
        this(
                prefetchBytes,
                chunkBytes,
                pollRecordsMax,
                outOfRange,
                heartbeatInterval,
                checkCrc,
                largeValueBytesMax,
                largeValueTimeout,
                interceptors,
                false);
    }

    public ConsumerSettings {
        SettingRange.within("prefetchBytes", prefetchBytes, 64 << 10, 1 << 30);
        SettingRange.within("chunkBytes", chunkBytes, 1 << 10, 16 << 20);
        SettingRange.within("pollRecordsMax", pollRecordsMax, 1, Integer.MAX_VALUE);
        SettingRange.within("heartbeatInterval in ms", heartbeatInterval.toMillis(), 100, 30_000);
        SettingRange.within("largeValueBytesMax", largeValueBytesMax, 1 << 20, 1 << 30);
        SettingRange.atLeast("largeValueTimeout", largeValueTimeout, Duration.ofSeconds(1));
        interceptors = List.copyOf(interceptors);
    }

    public ConsumerSettings withInterceptors(ConsumerInterceptor... all) {
        return new ConsumerSettings(
                prefetchBytes,
                chunkBytes,
                pollRecordsMax,
                outOfRange,
                heartbeatInterval,
                checkCrc,
                largeValueBytesMax,
                largeValueTimeout,
                List.of(all),
                readUncommitted);
    }
}
