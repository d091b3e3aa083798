package io.flotilla.protocol.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void shouldDoubleAfterEachFailureUpToTheMaximum() {
        Backoff backoff = new Backoff(Duration.ofMillis(20), Duration.ofMillis(500));

        assertThat(backoff.pauseMillis(1)).isEqualTo(20);
        assertThat(backoff.pauseMillis(2)).isEqualTo(40);
        assertThat(backoff.pauseMillis(5)).isEqualTo(320);
        assertThat(backoff.pauseMillis(6)).isEqualTo(500);
        assertThat(backoff.pauseMillis(Integer.MAX_VALUE)).isEqualTo(500);
    }
}
