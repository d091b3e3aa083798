package io.flotilla.client;

import io.flotilla.protocol.record.Compression;
import java.time.Duration;
import java.util.List;
import lombok.With;

/**
 * How a producer batches, sends and times out records.
 *
 * @param batchBytes the uncompressed size at which a batch is sent; 1 KiB to 1 MiB. A larger record is sent in its own
 *     batch, up to the topic's {@code max.message.bytes}
 * @param linger how long the first record of a batch waits for more; 0 to 10 s. Batches keep filling while
 *     {@code inFlightBatches} are in flight, so a busy producer gets full batches with any linger
 * @param inFlightBatches the maximum number of unacknowledged batches per partition; 1 to 5, because a broker remembers
 *     the last five batches of each producer
 * @param bufferBytes the memory limit for unacknowledged records, across all partitions; 1 MiB or more
 * @param blockTimeout how long {@link Producer#send} may block for the topic's metadata or for buffer space; 0 or more
 * @param deliveryTimeout the time after which a record that is neither acknowledged nor rejected fails with TIMEOUT;
 *     more than {@code linger}
 * @param compression the codec of each batch
 * @param largeValueBytesMax the largest value, in bytes, that is split into parts if its record exceeds the topic's
 *     limit; 0 to 1 GiB. Each part is one record, and this SDK's consumers reassemble them. With 0, the default, such
 *     records fail with RECORD_TOO_LARGE
 * @param interceptors called in this order before each record is sent and when its outcome is known
 */
public record ProducerSettings(
        @With int batchBytes,
        @With Duration linger,
        @With int inFlightBatches,
        @With long bufferBytes,
        @With Duration blockTimeout,
        @With Duration deliveryTimeout,
        @With Compression compression,
        @With int largeValueBytesMax,
        List<ProducerInterceptor> interceptors) {
    private static final Duration LINGER_MAX = Duration.ofSeconds(10);

    /**
     * The defaults: batches of 256 KiB, a linger of 5 ms, 5 batches in flight, a buffer of 64 MiB, a block timeout of
     * 60 s, a delivery timeout of 120 s, LZ4, no splitting of values and no interceptors.
     */
    public static final ProducerSettings DEFAULT = new ProducerSettings(
            256 << 10,
            Duration.ofMillis(5),
            5,
            64L << 20,
            Duration.ofSeconds(60),
            Duration.ofSeconds(120),
            Compression.LZ4,
            0,
            List.of());

    public ProducerSettings {
        SettingRange.within("batchBytes", batchBytes, 1 << 10, 1 << 20);
        SettingRange.atLeast("linger", linger, Duration.ZERO);
        SettingRange.within("linger in ms", linger.toMillis(), 0, LINGER_MAX.toMillis());
        SettingRange.within("inFlightBatches", inFlightBatches, 1, 5);
        SettingRange.within("bufferBytes", bufferBytes, 1 << 20, Long.MAX_VALUE);
        SettingRange.atLeast("blockTimeout", blockTimeout, Duration.ZERO);
        SettingRange.atLeast("deliveryTimeout", deliveryTimeout, linger.plusMillis(1));
        SettingRange.within("largeValueBytesMax", largeValueBytesMax, 0, 1 << 30);
        interceptors = List.copyOf(interceptors);
    }

    public ProducerSettings withInterceptors(ProducerInterceptor... all) {
        return new ProducerSettings(
                batchBytes,
                linger,
                inFlightBatches,
                bufferBytes,
                blockTimeout,
                deliveryTimeout,
                compression,
                largeValueBytesMax,
                List.of(all));
    }
}
