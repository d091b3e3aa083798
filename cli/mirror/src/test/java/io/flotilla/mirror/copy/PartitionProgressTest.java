package io.flotilla.mirror.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.MirrorAdmin;
import io.flotilla.client.MirrorWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PartitionProgressTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final long HOUR = Duration.ofHours(1).toNanos();

    private static PartitionCalls.Start start(long targetEnd, long sourceEnd) {
        return new PartitionCalls.Start(
                new TailCheck(new MirrorWriter.Tail(0, targetEnd, 0, Optional.empty()), 0), 0, targetEnd, sourceEnd, 0);
    }

    @Test
    void shouldTrustTheTombstonesOfAFirstCopyOnlyForTheirRetention() {
        PartitionProgress progress = new PartitionProgress(Optional.empty(), 0);
        progress.started(start(0, 100), 0);
        progress.written(0, 50, 23 * HOUR);

        assertThat(progress.tombstonesMayHaveExpired(DAY, 23 * HOUR)).isFalse();
        assertThat(progress.tombstonesMayHaveExpired(DAY, 25 * HOUR)).isTrue();
        assertThat(progress.hasCaughtUp()).isFalse();
    }

    @Test
    void shouldCountFromTheTimeAtWhichTheSourceEndedWhereTheCopyDoes() {
        PartitionProgress progress = new PartitionProgress(Optional.empty(), 0);
        progress.started(start(10, 100), HOUR);
        assertThat(progress.tombstonesMayHaveExpired(DAY, HOUR)).isTrue();

        progress.written(0, 100, 5 * HOUR);

        assertThat(progress.tombstoneAgeMax(5 * HOUR)).contains(Duration.ofHours(4));
        assertThat(progress.hasCaughtUp()).isTrue();
    }

    @Test
    void shouldContinueFromTheReportOfAnEarlierMirrorUnlessTheTargetLosesRecords() {
        var reported = new MirrorAdmin.Progress(
                "", 0, 0, Duration.ofHours(1), false, 0, List.of(), Optional.of(Duration.ofHours(2)));
        PartitionProgress progress = new PartitionProgress(
                Optional.of(new MirrorAdmin.Topic("t", "", Duration.ofHours(3), Optional.of(reported))), 0);

        progress.started(start(10, 100), 0);
        assertThat(progress.tombstoneAgeMax(0)).contains(Duration.ofHours(5));
        assertThat(progress.lag(0, HOUR)).isEqualTo(Duration.ofHours(4));

        progress.started(start(5, 100), 1);
        assertThat(progress.tombstoneAgeMax(1)).isEmpty();
    }

    @Test
    void shouldLagWhileTheSourceIsSilent() {
        PartitionProgress progress = new PartitionProgress(Optional.empty(), 0);
        progress.started(start(10, 10), 0);

        assertThat(progress.lag(HOUR, 2 * HOUR)).isZero();
        assertThat(progress.lag(3 * HOUR, 2 * HOUR)).isEqualTo(Duration.ofHours(3));
    }
}
