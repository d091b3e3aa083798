package io.flotilla.raftlog.partition.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReopenBackoffTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    @Test
    void shouldTryAtOnceThenAfterPausesThatDoubleAndNotForEver() {
        List<Long> triedAtSeconds = new ArrayList<>();
        ReopenBackoff reopenBackoff = ReopenBackoff.NONE;
        for (long second = 0; second < 3_000; second++) {
            if (reopenBackoff.isDue(second * SECOND)) {
                reopenBackoff = reopenBackoff.triedAt(second * SECOND);
                triedAtSeconds.add(second);
            }
        }

        assertThat(triedAtSeconds).containsExactly(0L, 1L, 3L, 7L, 15L, 31L, 63L, 127L, 255L, 511L);
        assertThat(reopenBackoff.isExhausted()).isTrue();
    }

    @Test
    void shouldRestartForAReplicaThatWasOpenForLong() {
        ReopenBackoff reopenBackoff = new ReopenBackoff(ReopenBackoff.TRIES_MAX, 5);
        long later = 5 + Duration.ofHours(1).toNanos();

        assertThat(reopenBackoff.isDue(later - 1)).isFalse();
        assertThat(reopenBackoff.isDue(later)).isTrue();
        assertThat(reopenBackoff.triedAt(later)).isEqualTo(new ReopenBackoff(1, later));
    }
}
