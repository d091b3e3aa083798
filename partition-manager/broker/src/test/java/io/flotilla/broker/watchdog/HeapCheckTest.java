package io.flotilla.broker.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HeapCheckTest {
    private final HeapCheck heap = new HeapCheck(100L << 20, Duration.ofSeconds(1));

    private boolean alarmsAfter(int rounds, long pausedMillis, long usedMib) {
        List<Symptom> found = List.of();
        for (int i = 0; i < rounds; i++) {
            found = heap.check(pausedMillis + 100, pausedMillis, usedMib << 20);
        }
        return !found.isEmpty();
    }

    @Test
    void shouldAcceptAFullHeapOrASlowCollectorOrOneLongPause() {
        assertThat(alarmsAfter(150, 10, 99)).isFalse();
        assertThat(alarmsAfter(150, 900, 50)).isFalse();
        assertThat(alarmsAfter(1, 600_000, 99)).isFalse();
    }

    @Test
    void shouldAlarmWithinTheTimeoutAlthoughPausesDelayTheRounds() {
        assertThat(alarmsAfter(4, 2_900, 99)).isFalse();
        assertThat(alarmsAfter(1, 2_900, 99)).isTrue();
    }

    @Test
    void shouldAlarmDespiteShortRestsAndRecover() {
        assertThat(alarmsAfter(14, 900, 99)).isFalse();
        assertThat(alarmsAfter(1, 0, 99)).isFalse();
        assertThat(alarmsAfter(2, 900, 99)).isTrue();
        assertThat(alarmsAfter(300, 900, 99)).isTrue();
        assertThat(alarmsAfter(16, 0, 50)).isFalse();
    }
}
