package io.flotilla.raftlog.clock;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WallClockOffsetsTest {
    @Test
    void shouldConvertEachTimeWithTheOffsetOfItsPeriod() {
        WallClockOffsets offsets =
                WallClockOffsets.ZERO.with(100, 5_000).with(200, 5_999).with(300, -7_000);

        assertThat(offsets.offsetAt(100)).isZero();
        assertThat(offsets.offsetAt(101)).isEqualTo(5_000);
        assertThat(offsets.offsetAt(300)).isEqualTo(5_000);
        assertThat(offsets.offsetAt(301)).isEqualTo(-7_000);
    }

    @Test
    void shouldReplaceThePeriodsThatAClockWhichWasSetBackPassesAgain() {
        WallClockOffsets offsets = WallClockOffsets.ZERO.with(200, 5_000).with(100, 9_000);

        assertThat(offsets.periods())
                .containsExactly(new WallClockOffsets.Period(0, 0), new WallClockOffsets.Period(100, 9_000));
    }

    @Test
    void shouldKeepTheNewestPeriodsAndFitTheFileAfterTenTimesTheLimit() {
        WallClockOffsets offsets = WallClockOffsets.ZERO;

        for (int outage = 1; outage <= 10 * WallClockOffsets.PERIODS_MAX; outage++) {
            offsets = offsets.with(outage * 100L, outage * 1_000L);
        }

        assertThat(offsets.periods()).hasSize(30);
        assertThat(offsets.offsetAt(27_201)).isEqualTo(272_000);
        assertThat(offsets.offsetAt(5)).isEqualTo(271_000);
        SavedTime saved = new SavedTime(40_000, offsets);
        assertThat(SavedTime.decode(saved.encode())).contains(saved);
    }
}
