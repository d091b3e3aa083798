package io.flotilla.mirror.copy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SourceEndsTest {
    @Test
    void shouldNeverUnderstateTheLagOfThousandsOfSamples() {
        int count = 100 * SourceEnds.SAMPLES_MAX;
        SourceEnds ends = new SourceEnds();
        ends.copied(0, 0);
        for (int time = 1; time <= count; time++) {
            ends.seen(time, time);
        }

        for (int copied = 0; copied < count; copied++) {
            ends.copied(copied, count);
            long exact = count - (copied + 1L);
            assertThat(ends.lagNanos(count)).isBetween(exact, exact + count / 10);
        }
        ends.copied(count, count);
        assertThat(ends.lagNanos(2L * count)).isZero();
    }

    @Test
    void shouldLagAgainWhenTheTargetHasLostRecords() {
        SourceEnds ends = new SourceEnds();
        ends.seen(10, 0);
        ends.copied(10, 1);

        ends.copied(4, 100);

        assertThat(ends.lagNanos(130)).isEqualTo(30);
    }
}
