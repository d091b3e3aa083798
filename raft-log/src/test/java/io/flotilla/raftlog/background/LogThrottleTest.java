package io.flotilla.raftlog.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LogThrottleTest {
    private long nowNanos =
            Long.MAX_VALUE - Duration.ofSeconds(70).toNanos(); // a clock of nanoseconds may pass its end
    private final LogThrottle logThrottle = new LogThrottle(nowNanos);

    private Optional<Duration> metAfter(long seconds, String reason) {
        nowNanos += Duration.ofSeconds(seconds).toNanos();
        return logThrottle.onFailure(reason, nowNanos);
    }

    @Test
    void shouldTellAReasonAtOnceAndThenOnceAMinuteForHowLong() {
        assertThat(metAfter(0, "no leader")).contains(Duration.ZERO);

        for (int second = 1; second < 60; second++) {
            assertThat(metAfter(1, "no leader")).isEmpty();
        }

        assertThat(metAfter(1, "no leader")).contains(Duration.ofMinutes(1));
        assertThat(metAfter(59, "no leader")).isEmpty();
        assertThat(metAfter(1, "no leader")).contains(Duration.ofMinutes(2));
    }

    @Test
    void shouldTellEachOfSeveralReasonsOnceThoughTheyTakeTurns() {
        assertThat(metAfter(0, "no leader")).isPresent();
        assertThat(metAfter(1, "no route")).contains(Duration.ofSeconds(1));

        assertThat(metAfter(1, "no leader")).isEmpty();
        assertThat(metAfter(1, "no route")).isEmpty();
    }

    @Test
    void shouldNotTakeAnotherNumberForAnotherReason() {
        assertThat(metAfter(0, "no answer after 14.99 s in term 7")).isPresent();

        assertThat(metAfter(1, "no answer after 15.02 s in term 12")).isEmpty();
    }

    @Test
    void shouldTellOnceAMinuteWhenTheReasonsNeverEnd() {
        int told = 0;
        for (int second = 0; second < 600; second++) {
            told += metAfter(1, "reason " + "x".repeat(second)).isPresent() ? 1 : 0;
        }

        assertThat(told).isBetween(10, 16 + 10);
    }
}
