package io.flotilla.raftlog.partition.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReopenAttemptsTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    @Test
    void shouldTryAtOnceThenAfterPausesThatDoubleAndNotForEver() {
        List<Long> triedAtSeconds = new ArrayList<>();
        ReopenAttempts attempts = ReopenAttempts.NONE;
        for (long second = 0; second < 3_000; second++) {
            if (attempts.isDue(second * SECOND)) {
                attempts = attempts.triedAt(second * SECOND);
                triedAtSeconds.add(second);
            }
        }

        assertThat(triedAtSeconds).containsExactly(0L, 1L, 3L, 7L, 15L, 31L, 63L, 127L, 255L, 511L);
        assertThat(attempts.isExhausted()).isTrue();
    }

    @Test
    void shouldRestartForAReplicaThatWasOpenForLong() {
        ReopenAttempts attempts = new ReopenAttempts(ReopenAttempts.TRIES_MAX, 5);
        long later = 5 + Duration.ofHours(1).toNanos();

        assertThat(attempts.isDue(later - 1)).isFalse();
        assertThat(attempts.isDue(later)).isTrue();
        assertThat(attempts.triedAt(later)).isEqualTo(new ReopenAttempts(1, later));
    }
}
