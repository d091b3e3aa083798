package io.flotilla.simulation.year;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SizeSeriesTest {
    private final SizeSeries series = new SizeSeries("bytes", Duration.ZERO, 0);

    @Test
    void shouldAcceptASizeThatRisesAndFalls() {
        LongStream.range(0, 100).forEach(sample -> series.add(1_000 + 100 * (sample % 30)));

        assertThatCode(series::requireLevel).doesNotThrowAnyException();
    }

    @Test
    void shouldFindASizeThatGrowsByHalf() {
        LongStream.range(0, 100).forEach(sample -> series.add(1_000 + 5 * sample));

        assertThatThrownBy(series::requireLevel).hasMessageStartingWith("growing: bytes was at most 1245");
    }

    @Test
    void shouldFindALeakInNestedContainers() {
        for (int sample = 0; sample < 100; sample++) {
            series.add(RetainedSize.of(List.of(Map.of("key", Optional.of(new byte[100 * sample]))), any -> false));
        }

        assertThatThrownBy(series::requireLevel).hasMessageStartingWith("growing");
    }
}
