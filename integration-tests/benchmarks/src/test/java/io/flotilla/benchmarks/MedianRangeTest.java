package io.flotilla.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class MedianRangeTest {
    @Test
    void shouldTakeTheMiddleOne() {
        assertThat(MedianRange.of(30, 10, 20)).isEqualTo(new MedianRange(20, 10, 30));
    }

    @Test
    void shouldTakeTheMeanOfTheMiddleTwo() {
        assertThat(MedianRange.of(40, 10, 30, 20)).isEqualTo(new MedianRange(25, 10, 40));
    }

    @Test
    void shouldFormatForPeople() {
        assertThat(new MedianRange(1234.56, 999.94, 2000).format(1)).isEqualTo("1,234.6 (999.9-2,000.0)");
    }
}
