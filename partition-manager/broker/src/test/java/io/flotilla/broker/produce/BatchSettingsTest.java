package io.flotilla.broker.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.record.BatchRules.Encoding;
import io.flotilla.protocol.record.BatchRules.Timestamps;
import io.flotilla.protocol.record.Compression;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BatchSettingsTest {
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochMilli(1_000));

    @Test
    void shouldLimitTimestampsOnlyOnTheSideThatIsSet() {
        assertThat(BatchSettings.timestampsOf(Map.of(), CLOCK)).isEqualTo(Timestamps.ANY);
        assertThat(BatchSettings.timestampsOf(Map.of("message.timestamp.before.max.ms", "10"), CLOCK))
                .isEqualTo(new Timestamps(990, Long.MAX_VALUE, false));
        assertThat(BatchSettings.timestampsOf(Map.of("message.timestamp.after.max.ms", "0"), CLOCK))
                .isEqualTo(new Timestamps(1_000 - Long.MAX_VALUE, 1_000, false));
    }

    @Test
    void shouldUseTheDefaultForAnInvalidValueOfAnEarlierRelease() {
        Map<String, String> limits = Map.of(
                "message.timestamp.before.max.ms", "-5", "message.timestamp.after.max.ms", "9999999999999999999");

        assertThat(BatchSettings.timestampsOf(limits, CLOCK)).isEqualTo(Timestamps.ANY);
        assertThat(BatchSettings.encodingOf(Map.of("compression.type", "brotli")))
                .isEmpty();
        assertThat(BatchSettings.encodingOf(Map.of("compression.type", "gzip", "compression.gzip.level", "77")))
                .contains(new Encoding(Compression.GZIP, -1));
        assertThat(BatchSettings.encodingOf(Map.of("compression.type", "zstd", "compression.zstd.level", "19")))
                .contains(new Encoding(Compression.ZSTD, 19));
    }
}
