package io.flotilla.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LatencyHistogramTest {
    private final LatencyHistogram latencyHistogram = new LatencyHistogram();

    @Test
    void shouldCountADurationAtItsBoundBelowAndOneAboveInTheNext() {
        latencyHistogram.record(Duration.ofMillis(1).toNanos());
        latencyHistogram.record(Duration.ofMillis(1).toNanos() + 1);

        assertThat(LatencyHistogram.boundsSeconds()).startsWith(0.0001, 0.00025, 0.0005, 0.001, 0.0025);
        assertThat(latencyHistogram.counts()).startsWith(0, 0, 0, 1, 1, 0);
        assertThat(latencyHistogram.sumSeconds()).isCloseTo(0.002, within(1e-6));
    }

    @Test
    void shouldCountWhateverClocksTell() {
        latencyHistogram.record(-5);
        latencyHistogram.record(Long.MAX_VALUE);

        assertThat(latencyHistogram.counts()).hasSize(17).startsWith(1).endsWith(1);
        assertThat(LongStream.of(latencyHistogram.counts()).sum()).isEqualTo(2);
        assertThat(LatencyHistogram.boundsSeconds()).hasSize(17).endsWith(Double.POSITIVE_INFINITY);
    }
}
