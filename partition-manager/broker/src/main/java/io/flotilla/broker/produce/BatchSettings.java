package io.flotilla.broker.produce;

import io.flotilla.metadata.TextSetting;
import io.flotilla.protocol.record.BatchRules;
import io.flotilla.protocol.record.Compression;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the {@link BatchRules} from a topic's settings. Release 0.2.0 stored these settings without checking them, so an
 * invalid value counts as the default.
 */
final class BatchSettings {
    private BatchSettings() {}

    /** @param clock the wall clock, read only if the topic limits timestamps */
    static BatchRules.Timestamps timestampsOf(Map<String, String> config, InstantSource clock) {
        if (TextSetting.TIMESTAMP_TYPE.in(config).equals("LogAppendTime")) {
            return BatchRules.Timestamps.LOG_APPEND_TIME;
        }
        long beforeMax = number(TextSetting.TIMESTAMP_BEFORE_MAX_MS, config, 0, Long.MAX_VALUE);
        long afterMax = number(TextSetting.TIMESTAMP_AFTER_MAX_MS, config, 0, Long.MAX_VALUE);
        if (beforeMax == Long.MAX_VALUE && afterMax == Long.MAX_VALUE) {
            return BatchRules.Timestamps.ANY;
        }
        long now = Math.max(0, clock.millis());
        return new BatchRules.Timestamps(now - beforeMax, now + Math.min(afterMax, Long.MAX_VALUE - now), false);
    }

    /** Returns empty if batches keep their producer's codec. */
    static Optional<BatchRules.Encoding> encodingOf(Map<String, String> config) {
        return switch (TextSetting.COMPRESSION_TYPE.in(config)) {
            case "uncompressed" -> encoding(Compression.NONE, 0);
            case "snappy" -> encoding(Compression.SNAPPY, 0);
            case "gzip" -> encoding(Compression.GZIP, number(TextSetting.GZIP_LEVEL, config, 1, 9));
            case "lz4" -> encoding(Compression.LZ4, number(TextSetting.LZ4_LEVEL, config, 1, 17));
            case "zstd" -> encoding(Compression.ZSTD, number(TextSetting.ZSTD_LEVEL, config, -131_072, 22));
            default -> Optional.empty();
        };
    }

    private static Optional<BatchRules.Encoding> encoding(Compression codec, long level) {
        return Optional.of(new BatchRules.Encoding(codec, Math.toIntExact(level)));
    }

    private static long number(TextSetting setting, Map<String, String> config, long min, long max) {
        try {
            long value = Long.parseLong(setting.in(config));
            return value >= min && value <= max ? value : Long.parseLong(setting.defaultValue());
        } catch (NumberFormatException overflow) {
            return Long.parseLong(setting.defaultValue());
        }
    }
}
