package io.flotilla.raftlog.partition.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CompactionDelayTest {
    private static final long LONGEST = CompactionDelay.LONGEST.toNanos();

    private final CompactionDelay delay = new CompactionDelay();

    @Test
    void shouldCompactOnceAnHourWhileAPeerCopiesForTenHours() {
        IntStream compactedAt = IntStream.rangeClosed(0, 610)
                .filter(minute ->
                        !delay.mustWait(true, Duration.ofMinutes(minute).toNanos()));

        assertThat(compactedAt).containsExactly(60, 121, 182, 243, 304, 365, 426, 487, 548, 609);
    }

    @Test
    void shouldNotCountAnEarlierCopyAgainstALaterOne() {
        assertThat(delay.mustWait(true, 0)).isTrue();
        assertThat(delay.mustWait(false, 1)).isFalse();

        assertThat(delay.mustWait(true, 5 * LONGEST)).isTrue();
        assertThat(delay.mustWait(true, 6 * LONGEST - 1)).isTrue();
        assertThat(delay.mustWait(true, 6 * LONGEST)).isFalse();
    }
}
