package io.flotilla.raftlog.partition.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReopeningsTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    @Test
    void shouldTryAtOnceThenAfterPausesThatDoubleAndNotForEver() {
        List<Long> triedAtSeconds = new ArrayList<>();
        Reopenings reopenings = Reopenings.NONE;
        for (long second = 0; second < 3_000; second++) {
            if (reopenings.isDue(second * SECOND)) {
                reopenings = reopenings.triedAt(second * SECOND);
                triedAtSeconds.add(second);
            }
        }

        assertThat(triedAtSeconds).containsExactly(0L, 1L, 3L, 7L, 15L, 31L, 63L, 127L, 255L, 511L);
        assertThat(reopenings.isGivenUp()).isTrue();
    }

    @Test
    void shouldBeginAnewForAReplicaThatWasOpenForLong() {
        Reopenings reopenings = new Reopenings(Reopenings.TRIES_MAX, 5);
        long later = 5 + Duration.ofHours(1).toNanos();

        assertThat(reopenings.isDue(later - 1)).isFalse();
        assertThat(reopenings.isDue(later)).isTrue();
        assertThat(reopenings.triedAt(later)).isEqualTo(new Reopenings(1, later));
    }
}
