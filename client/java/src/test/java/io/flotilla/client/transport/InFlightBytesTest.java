package io.flotilla.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InFlightBytesTest {
    private final InFlightBytes unanswered = new InFlightBytes();

    @Test
    void shouldStayBelowTheLimit() {
        unanswered.limit(1_000);
        unanswered.sent(600);

        assertThat(unanswered.hasCapacityFor(300)).isTrue();
        assertThat(unanswered.hasCapacityFor(400)).isFalse();

        unanswered.sent(300);
        unanswered.completed();
        assertThat(unanswered.hasCapacityFor(600)).isTrue();
        assertThat(unanswered.hasCapacityFor(700)).isFalse();
    }

    @Test
    void shouldKeepTheSameWindowWhileTenTimesTheLimitIsSent() {
        unanswered.limit(1_000);
        int inFlight = 0;

        for (int batch = 0; batch < 100; batch++) {
            if (!unanswered.hasCapacityFor(100)) {
                unanswered.completed();
                inFlight--;
            }
            unanswered.sent(100);
            inFlight++;

            assertThat(inFlight).as("batches of 132 bytes with their overhead").isEqualTo(Math.min(batch + 1, 7));
        }
    }

    @Test
    void shouldLetALargeBatchGoAlone() {
        unanswered.limit(1_000);
        assertThat(unanswered.hasCapacityFor(5_000)).isTrue();

        unanswered.sent(5_000);
        assertThat(unanswered.hasCapacityFor(1)).isFalse();

        unanswered.completed();
        assertThat(unanswered.hasCapacityFor(5_000)).isTrue();
    }
}
