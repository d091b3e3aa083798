package io.flotilla.broker.produce;

import io.flotilla.metadata.TopicConfig;
import io.flotilla.protocol.record.BatchRules;
import io.flotilla.protocol.record.Compression;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/** Derives the {@link BatchRules} from a topic's settings. An invalid value, which 0.2.0 stored, counts as the default. */
final class BatchSettings {
    private BatchSettings() {}

    /** @param clock the wall clock, read only if the topic limits timestamps */
    static BatchRules.Timestamps timestampsOf(Map<String, String> config, InstantSource clock) {
        if (TopicConfig.TIMESTAMP_TYPE.in(config).equals("LogAppendTime")) {
            return BatchRules.Timestamps.LOG_APPEND_TIME;
        }
        long beforeMax = TopicConfig.TIMESTAMP_BEFORE_MAX_MS.numberIn(config);
        long afterMax = TopicConfig.TIMESTAMP_AFTER_MAX_MS.numberIn(config);
        if (beforeMax == Long.MAX_VALUE && afterMax == Long.MAX_VALUE) {
            return BatchRules.Timestamps.ANY;
        }
        long now = Math.max(0, clock.millis());
        return new BatchRules.Timestamps(now - beforeMax, now + Math.min(afterMax, Long.MAX_VALUE - now), false);
    }

    /** Returns empty if batches keep their producer's codec. */
    static Optional<BatchRules.Encoding> encodingOf(Map<String, String> config) {
        return switch (TopicConfig.COMPRESSION_TYPE.in(config)) {
            case "uncompressed" -> encoding(Compression.NONE, 0);
            case "snappy" -> encoding(Compression.SNAPPY, 0);
            case "gzip" -> encoding(Compression.GZIP, TopicConfig.GZIP_LEVEL.numberIn(config));
            case "lz4" -> encoding(Compression.LZ4, TopicConfig.LZ4_LEVEL.numberIn(config));
            case "zstd" -> encoding(Compression.ZSTD, TopicConfig.ZSTD_LEVEL.numberIn(config));
            default -> Optional.empty();
        };
    }

    private static Optional<BatchRules.Encoding> encoding(Compression codec, long level) {
        return Optional.of(new BatchRules.Encoding(codec, Math.toIntExact(level)));
    }
}
