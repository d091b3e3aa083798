package io.flotilla.client.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PollSignalTest {
    private final PollSignal signal = new PollSignal(new Object());

    @Test
    void shouldUseUpAWakeUpAndANudgeByAsking() {
        signal.wakeup();
        signal.endPoll();

        assertThat(signal.takeWakeup()).isTrue();
        assertThat(signal.takeWakeup()).isFalse();
        assertThat(signal.takeEndPoll()).isTrue();
        assertThat(signal.takeEndPoll()).isFalse();
    }

    /** Whoever looks first and waits then misses nothing. */
    @Test
    void shouldNotWaitForWhatHasHappenedMeanwhile() throws InterruptedException {
        long seen = signal.changes();
        signal.changed();

        signal.awaitChange(seen, Long.MAX_VALUE / 2);

        assertThat(signal.changes()).isGreaterThan(seen);
    }

    @Test
    void shouldNotWaitOnceItIsClosed() throws InterruptedException {
        signal.close();
        long seen = signal.changes();

        signal.awaitChange(seen, Long.MAX_VALUE / 2);

        assertThat(signal.changes()).isEqualTo(seen);
    }
}
