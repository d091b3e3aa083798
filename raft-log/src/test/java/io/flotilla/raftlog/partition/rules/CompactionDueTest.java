package io.flotilla.raftlog.partition.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.compaction.CompactionState;
import io.flotilla.raftlog.segment.SegmentDescription;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CompactionDueTest {
    private static final long HOUR = 3_600_000;
    private static final long BEGIN = 1_800_000_000_000L;
    private static final long NEVER = Long.MAX_VALUE;

    /** Four segments of ten records were filled, one each hour. */
    private static final AppendTimes TIMES = AppendTimes.beginningAt(0, BEGIN)
            .with(10, BEGIN + HOUR)
            .with(20, BEGIN + 2 * HOUR)
            .with(30, BEGIN + 3 * HOUR)
            .with(40, BEGIN + 4 * HOUR);

    private static Optional<CompactionDue> due(CompactionState orders, long lagMin, long lagMax, int hour) {
        List<SegmentDescription> closed = LongStream.of(0, 10, 20, 30)
                .mapToObj(base -> new SegmentDescription(base, base + 10, 100, OptionalLong.empty()))
                .toList();
        return CompactionDue.of(
                closed,
                orders,
                TIMES,
                new CleanupSettings(NEVER, true, 0.5, lagMin, lagMax, 24 * HOUR),
                BEGIN + hour * HOUR);
    }

    private static CompactionState cleanUpTo(long offset) {
        return CompactionState.NONE.with(0, offset, 0, BEGIN + 4 * HOUR);
    }

    @Test
    void shouldWaitForTheDirtyShareOrForTheLongestLag() {
        assertThat(due(cleanUpTo(20), 0, NEVER, 5)).contains(new CompactionDue(40, 0));
        assertThat(due(cleanUpTo(30), 0, 2 * HOUR, 5)).isEmpty();
        assertThat(due(cleanUpTo(30), 0, 2 * HOUR, 6)).contains(new CompactionDue(40, 0));
    }

    @Test
    void shouldLeaveYoungRecordsAlone() {
        assertThat(due(CompactionState.NONE, 3 * HOUR, NEVER, 5)).contains(new CompactionDue(20, 0));
        assertThat(due(CompactionState.NONE, 5 * HOUR, NEVER, 5)).isEmpty();
    }

    @Test
    void shouldRemoveTombstonesOnceAfterTheirTimeEvenIfNothingIsWritten() {
        assertThat(due(cleanUpTo(40), 0, NEVER, 27)).isEmpty();
        assertThat(due(cleanUpTo(40), 0, NEVER, 28)).contains(new CompactionDue(40, 40));
        assertThat(due(cleanUpTo(40).with(0, 40, 40, BEGIN + 28 * HOUR), 0, NEVER, 100))
                .isEmpty();
    }

    @Test
    void shouldGiveTombstonesOfALaterCompactionTheirWholeTime() {
        assertThat(due(cleanUpTo(20).with(0, 40, 0, BEGIN + 27 * HOUR), 0, NEVER, 28))
                .contains(new CompactionDue(40, 20));
    }

    @Test
    void shouldIgnoreAnOrderThatWasOvertaken() {
        assertThat(cleanUpTo(30).with(0, 20, 0, BEGIN)).isEqualTo(cleanUpTo(30));
        assertThat(cleanUpTo(30).with(40, 40, 0, BEGIN)).isEqualTo(cleanUpTo(30));
    }

    @Test
    void shouldExpireCompactedRecordsByTheirOwnAppend() {
        assertThat(TIMES.olderThan(2 * HOUR, BEGIN + 5 * HOUR)).isEqualTo(20);
        assertThat(TIMES.olderThan(9 * HOUR, BEGIN + 5 * HOUR)).isZero();
    }
}
