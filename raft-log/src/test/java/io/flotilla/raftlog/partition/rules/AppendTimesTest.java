package io.flotilla.raftlog.partition.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.compaction.CompactionState;
import io.flotilla.raftlog.segment.SegmentDescription;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the ages that {@link AppendTimes} reports with the exact time of every append. */
class AppendTimesTest {
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final long START = SteadyClock.EARLIEST_MILLIS + 1_000 * DAY;

    private final long[] appendedAt = new long[50_000];
    private AppendTimes times = AppendTimes.beginningAt(0, START);
    private int endOffset;
    private long now = START;

    private void append(int count, LongSupplier pauseMillis) {
        for (int i = 0; i < count; i++) {
            now += pauseMillis.getAsLong();
            appendedAt[endOffset++] = now;
            times = times.with(endOffset, now);
        }
    }

    private void assertAgesWithinTwoPercent() {
        for (int offset = endOffset - 1; offset >= 0; offset -= 1 + (endOffset - offset) / 200) {
            long age = now - appendedAt[offset];
            assertThat(times.ageOf(offset, now))
                    .as("age of offset %d of %d", offset, endOffset)
                    .isBetween(age - Math.max(SECOND, age / 51), age);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT0.1S", "PT1.001S", "PT1M", "PT2H"})
    void shouldKnowEveryAgeWithinTwoPercentUnderSteadyAppends(Duration pause) {
        for (int round = 0; round < 3; round++) {
            append(10_000, pause::toMillis);

            assertAgesWithinTwoPercent();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldKnowEveryAgeWithinTwoPercentUnderBurstsAndPauses(long seed) {
        SplittableRandom random = new SplittableRandom(seed);

        for (int burst = 0; burst < 30; burst++) {
            long pauseMax = 1L << random.nextInt(1, 25);
            append(1_000, () -> random.nextLong(pauseMax));
            now += random.nextLong(3 * DAY);

            assertAgesWithinTwoPercent();
        }
    }

    @Test
    void shouldKeepItsAccuracyInFewerMarksThanTheLimitAfterTenYears() {
        double[] pause = {10 * 365.0 * DAY / 1_500};

        append(30_000, () -> Math.max(SECOND + 1, (long) (pause[0] *= 1 - 1.0 / 1_500)));

        assertThat(now - START).isGreaterThan(9 * 365 * DAY);
        assertThat(times.marks()).hasSizeLessThan(1_700);
        assertAgesWithinTwoPercent();
    }

    @Test
    void shouldDeleteWithinTwoPercentOfARetentionThatIsLoweredLater() {
        append(10 * 24 * 60, () -> MINUTE);
        List<SegmentDescription> log = segmentsOfTenRecords();

        for (long retention : new long[] {7 * DAY, DAY, 18 * HOUR}) {
            long start =
                    Retention.logStart(log, now, times, new RetentionSettings(retention, RetentionSettings.UNLIMITED));
            times = times.from(start);

            assertThat(start).isPositive();
            assertThat(now - appendedAt[(int) start - 1]).isGreaterThan(retention);
            assertThat(now - appendedAt[(int) start + 9]).isLessThanOrEqualTo(retention * 102 / 100);
        }
    }

    @Test
    void shouldFindTheRecordsThatAreOlderThanAnAge() {
        append(10 * 24 * 60, () -> MINUTE);

        int end = (int) times.olderThan(7 * DAY, now);

        assertThat(end).isPositive();
        assertThat(now - appendedAt[end - 1]).isGreaterThan(7 * DAY);
        assertThat(now - appendedAt[end]).isLessThanOrEqualTo(7 * DAY * 102 / 100);
    }

    @Test
    void shouldCompactWithinTwoPercentOfAMinimumLagOfDays() {
        append(10 * 24 * 60, () -> MINUTE);
        CleanupSettings settings = new CleanupSettings(Long.MAX_VALUE, true, 0.5, 3 * DAY, Long.MAX_VALUE, DAY);

        int upTo = (int) CompactionDue.of(segmentsOfTenRecords(), CompactionState.NONE, times, settings, now)
                .orElseThrow()
                .upTo();

        assertThat(now - appendedAt[upTo - 1]).isGreaterThanOrEqualTo(3 * DAY);
        assertThat(now - appendedAt[upTo + 9]).isLessThanOrEqualTo(3 * DAY * 102 / 100);
    }

    @Test
    void shouldStayBoundedAndNeverOverestimateWhenMostStampsAreWrong() {
        SplittableRandom random = new SplittableRandom(1);
        int marksMost = 0;

        while (endOffset < 10 * AppendTimes.MARKS_MAX) {
            append(1, () -> MINUTE);
            for (int behind = 0; behind < 7; behind++) {
                appendedAt[endOffset++] = now;
                times = times.with(endOffset, now - random.nextLong(300 * DAY));
                marksMost = Math.max(marksMost, times.marks().size());
            }
        }

        assertThat(marksMost).isEqualTo(AppendTimes.MARKS_MAX - 1);
        for (int offset = 0; offset < endOffset; offset += 13) {
            assertThat(times.ageOf(offset, now)).isLessThanOrEqualTo(now - appendedAt[offset]);
        }
    }

    private List<SegmentDescription> segmentsOfTenRecords() {
        return IntStream.range(0, endOffset / 10)
                .mapToObj(number -> new SegmentDescription(number * 10L, number * 10L + 10, 100, OptionalLong.of(1)))
                .toList();
    }
}
