package io.flotilla.raftlog.partition.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.segment.SegmentDescription;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RetentionTest {
    private static final long NOW = 100_000;

    /** Closed ones of 10 offsets and 1000 bytes each, the last one of 500 bytes; newest records at these times. */
    private static List<SegmentDescription> log(long first, long second, long third, long last) {
        return List.of(
                segment(0, 1_000, OptionalLong.of(first)),
                segment(10, 1_000, OptionalLong.of(second)),
                segment(20, 1_000, OptionalLong.of(third)),
                segment(30, 500, OptionalLong.of(last)));
    }

    private static SegmentDescription segment(long base, int bytes, OptionalLong maxTimestamp) {
        return new SegmentDescription(base, bytes == 0 ? base : base + 10, bytes, maxTimestamp);
    }

    private static RetentionSettings age(long millis) {
        return new RetentionSettings(millis, RetentionSettings.UNLIMITED);
    }

    private static RetentionSettings bytes(long bytes) {
        return new RetentionSettings(RetentionSettings.UNLIMITED, bytes);
    }

    @Test
    void shouldKeepASegmentAsLongAsItsNewestRecordIsYoungEnough() {
        List<SegmentDescription> log = log(10_000, 20_000, 30_000, 40_000);

        assertThat(Retention.logStart(log, NOW, AppendTimes.NONE, age(90_000))).isZero();
        assertThat(Retention.logStart(log, NOW, AppendTimes.NONE, age(89_999))).isEqualTo(10);
        assertThat(Retention.logStart(log, NOW, AppendTimes.NONE, age(70_000))).isEqualTo(20);
        assertThat(Retention.logStart(log, NOW, AppendTimes.NONE, age(RetentionSettings.UNLIMITED)))
                .isZero();
    }

    @Test
    void shouldGoByTheAppendAndNotByWhatAProducersClockSaid() {
        AppendTimes appended = AppendTimes.beginningAt(10, 1_000)
                .with(20, 10_000)
                .with(30, 70_001)
                .with(40, 99_000);
        List<SegmentDescription> log = log(10_000, 1, Long.MAX_VALUE, 1);

        assertThat(Retention.logStart(log, NOW, appended, age(90_000)))
                .isZero(); // of the first only its own time is known
        assertThat(Retention.logStart(log, NOW, appended, age(89_999))).isEqualTo(20);
        assertThat(Retention.logStart(log, NOW, appended, age(20_000))).isEqualTo(30);
    }

    @Test
    void shouldKeepWhatWasAppendedAfterTheClockWasRead() {
        AppendTimes appended = AppendTimes.beginningAt(0, 0).with(10, NOW + 1);

        assertThat(Retention.logStart(List.of(segment(0, 500, OptionalLong.of(5_000))), NOW, appended, age(50_000)))
                .isZero();
    }

    @Test
    void shouldKeepWhatIsNewerThanAllThatIsKnownOfAppends() {
        AppendTimes before = AppendTimes.beginningAt(0, 0).with(5, 1_000);

        assertThat(Retention.logStart(List.of(segment(0, 500, OptionalLong.of(5_000))), NOW, before, age(50_000)))
                .isZero();
    }

    @Test
    void shouldNotKeepForEverWhatAWrongClockHasStamped() {
        long wrong = 1_000 * NOW;
        AppendTimes appended = AppendTimes.beginningAt(0, wrong)
                .with(10, wrong)
                .with(20, 10_000) // the clock was set right
                .with(30, 80_000)
                .with(40, 99_000);
        List<SegmentDescription> log = log(1, 1, 1, 1);

        assertThat(Retention.logStart(log, NOW, appended, age(90_000))).isZero();
        assertThat(Retention.logStart(log, NOW, appended, age(89_999))).isEqualTo(20);
    }

    @Test
    void shouldDeleteNothingYoungForAClockThatWasBehind() {
        AppendTimes appended = AppendTimes.beginningAt(0, 90_000)
                .with(10, 90_000)
                .with(20, 5)
                .with(30, 10)
                .with(40, 99_000);

        for (int first = 0; first < 4; first++) {
            assertThat(Retention.logStart(
                            log(1, 1, 1, 1).subList(first, 4), NOW, appended.from(first * 10L), age(10_000)))
                    .isEqualTo(first * 10L);
        }
    }

    @Test
    void shouldNotTakeRecordsForOldThatWereStampedBeforeTheMachineHadATime() {
        long now = SteadyClock.EARLIEST_MILLIS + NOW;
        AppendTimes appended = AppendTimes.beginningAt(0, 5).with(10, 5);
        List<SegmentDescription> log = List.of(segment(0, 500, OptionalLong.of(1)));

        assertThat(Retention.logStart(log, now, appended, age(50_000))).isZero();
        assertThat(appended.needsNewTimestamp(now)).isTrue();
        assertThat(Retention.logStart(log, now + 50_001, appended.with(10, now), age(50_000)))
                .isEqualTo(10);
    }

    @Test
    void shouldHaveSilentPartitionsForgetAWrongClockToo() {
        PartitionRules rules = PartitionRules.from(PartitionRules.State.EMPTY);
        rules.enableTimeTracking(1_000 * NOW);
        assertThat(rules.apply(new BatchInfo(BatchInfo.NO_PRODUCER, (short) -1, -1, 10), 1, 1_000 * NOW))
                .isEqualTo(new AppendOutcome.Accepted(0, 9));
        assertThat(rules.appendTimes().needsNewTimestamp(NOW)).isTrue();

        assertThat(rules.advanceLogStart(0, NOW)).isZero();

        assertThat(rules.appendTimes().needsNewTimestamp(NOW)).isFalse();
        List<SegmentDescription> log = List.of(segment(0, 500, OptionalLong.of(1)));
        assertThat(Retention.logStart(log, NOW + 50_000, rules.appendTimes(), age(50_000)))
                .isZero();
        assertThat(Retention.logStart(log, NOW + 50_001, rules.appendTimes(), age(50_000)))
                .isEqualTo(10);
    }

    @Test
    void shouldKeepWhatFollowsAYoungSegment() {
        assertThat(Retention.logStart(log(10_000, 99_000, 10_000, 10_000), NOW, AppendTimes.NONE, age(50_000)))
                .isEqualTo(10);
    }

    @Test
    void shouldKeepNothingOfALogThatIsTooOldAsAWhole() {
        assertThat(Retention.logStart(log(1, 2, 3, 4), NOW, AppendTimes.NONE, age(50_000)))
                .isEqualTo(40);
        assertThat(Retention.logStart(List.of(segment(7, 0, OptionalLong.empty())), NOW, AppendTimes.NONE, age(0)))
                .isEqualTo(7);
    }

    @Test
    void shouldKeepRecordsWhoseTimeIsNotKnown() {
        assertThat(Retention.logStart(log(-1, 2, 3, 4), NOW, AppendTimes.NONE, age(50_000)))
                .isZero();
        List<SegmentDescription> unknown =
                List.of(segment(0, 1_000, OptionalLong.empty()), segment(10, 500, OptionalLong.of(1)));
        assertThat(Retention.logStart(unknown, NOW, AppendTimes.NONE, age(50_000)))
                .isZero();
    }

    @Test
    void shouldExpireByTheAppendTimeWhenRecordsHaveNoKnownTimestamp() {
        AppendTimes appended = AppendTimes.beginningAt(0, 1_000).with(10, 5_000).with(20, 10_000);
        List<SegmentDescription> log =
                List.of(segment(0, 1_000, OptionalLong.of(-1)), segment(10, 500, OptionalLong.empty()));

        assertThat(Retention.logStart(log, NOW, appended, age(95_000))).isZero();
        assertThat(Retention.logStart(log, NOW, appended, age(90_000))).isEqualTo(10);
        assertThat(Retention.logStart(log, NOW, appended, age(50_000))).isEqualTo(20);
    }

    @Test
    void shouldNeverLeaveLessThanTheBytesAskedFor() {
        List<SegmentDescription> log = log(1, 2, 3, 4);

        assertThat(Retention.logStart(log, NOW, AppendTimes.NONE, bytes(RetentionSettings.UNLIMITED)))
                .isZero();
        assertThat(Retention.logStart(log, NOW, AppendTimes.NONE, bytes(2_501))).isZero();
        assertThat(Retention.logStart(log, NOW, AppendTimes.NONE, bytes(2_500))).isEqualTo(10);
        assertThat(Retention.logStart(log, NOW, AppendTimes.NONE, bytes(501))).isEqualTo(20);
        assertThat(Retention.logStart(log, NOW, AppendTimes.NONE, bytes(1))).isEqualTo(30);
        assertThat(Retention.logStart(log, NOW, AppendTimes.NONE, bytes(0))).isEqualTo(40);
    }

    @Test
    void shouldDropWhatEitherLimitDoesNotKeep() {
        List<SegmentDescription> log = log(10_000, 20_000, 99_000, 99_000);

        assertThat(Retention.logStart(log, NOW, AppendTimes.NONE, new RetentionSettings(50_000, 600)))
                .isEqualTo(20);
    }

    @Test
    void shouldRefuseNegativeSettingsOtherThanUnlimited() {
        assertThatThrownBy(() -> age(-2)).hasMessageContaining("retention.ms -2");
        assertThatThrownBy(() -> bytes(-2)).hasMessageContaining("retention.bytes -2");
    }
}
