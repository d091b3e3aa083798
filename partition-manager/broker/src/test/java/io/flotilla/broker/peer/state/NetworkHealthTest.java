package io.flotilla.broker.peer.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.health.Alarm;
import java.time.Duration;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class NetworkHealthTest {
    private static final Duration FAST = Duration.ofMillis(999);
    private static final Duration LATE = Duration.ofMillis(2_050);

    private final NetworkHealth health = new NetworkHealth(1);

    @Test
    void shouldBeDegradedAfterFiveIntervalsInWhichOnlyTheOthersHaveAFastLink() {
        assertThat(isDegradedAfter(4, this::slow)).isFalse();
        assertThat(isDegradedAfter(1, this::slow)).isTrue();
        assertThat(health.alarms())
                .extracting(Alarm::message)
                .containsExactly("a round trip to the other brokers took 2050 ms, and less than 1000 ms between them");
    }

    @Test
    void shouldBeDegradedAfterFiveIntervalsInWhichOnlyTheOthersHaveAStableLink() {
        assertThat(isDegradedAfter(4, this::reconnected)).isFalse();
        assertThat(isDegradedAfter(1, this::reconnected)).isTrue();
        assertThat(health.alarms())
                .extracting(Alarm::message)
                .containsExactly("the connections to the other brokers keep breaking, but not those between them");
    }

    @Test
    void shouldIgnoreOneUnstableLink() {
        assertThat(isDegradedAfter(50, this::reconnected, this::fast)).isFalse();
    }

    @Test
    void shouldIgnoreThatAllLinksAreUnstable() {
        assertThat(isDegradedAfter(50, () -> health.respondedAfterReconnect(OptionalInt.empty())))
                .isFalse();
    }

    @Test
    void shouldIgnoreOneSlowLink() {
        assertThat(isDegradedAfter(50, this::slow, this::fast)).isFalse();
        assertThat(health.fastPeer()).hasValue(3);
    }

    @Test
    void shouldIgnoreThatAllLinksAreSlow() {
        assertThat(isDegradedAfter(50, () -> health.responded(2, LATE, OptionalInt.empty())))
                .isFalse();
        assertThat(health.fastPeer()).isEmpty();
    }

    @Test
    void shouldIgnoreBusyBrokersToWhichThisOneRespondsQuickly() {
        assertThat(isDegradedAfter(50, () -> health.responded(2, LATE, OptionalInt.of(1))))
                .isFalse();
    }

    @Test
    void shouldIgnoreResponsesThatArriveTogetherAfterAnOutage() {
        for (int outage = 0; outage < 50; outage++) {
            assertThat(isDegradedAfter(5)).isFalse();
            assertThat(isDegradedAfter(1, this::slow, this::slow, this::slow, this::slow, this::slow))
                    .isFalse();
        }
    }

    @Test
    void shouldStartCountingAgainAfterAFastResponseButNotAfterNone() {
        isDegradedAfter(4, this::slow);
        isDegradedAfter(1, this::fast);

        assertThat(isDegradedAfter(4, this::slow)).isFalse();
        assertThat(isDegradedAfter(1)).isFalse();
        assertThat(isDegradedAfter(2, this::slow)).isTrue();
    }

    @Test
    void shouldRecoverTenIntervalsAfterTheLastSlowOne() {
        isDegradedAfter(1_000, this::slow);
        isDegradedAfter(8, this::fast);
        isDegradedAfter(1, this::slow);

        assertThat(isDegradedAfter(9, this::fast)).isTrue();
        assertThat(isDegradedAfter(1, this::fast)).isFalse();
        assertThat(health.alarms()).isEmpty();
    }

    @Test
    void shouldSkipTwoOfThreeProbesOnlyWhileTheNetworkIsHealthy() {
        assertThat(probesOfNine(this::fast)).isEqualTo(3);
        assertThat(probesOfNine(this::slow)).isEqualTo(9);
        assertThat(health.isDegraded()).isTrue();
        assertThat(probesOfNine(this::fast)).as("while it recovers").isEqualTo(9);
    }

    private int probesOfNine(Runnable response) {
        int probes = 0;
        for (int due = 0; due < 9; due++) {
            if (!health.skipProbe()) {
                health.endInterval();
                response.run();
                probes++;
            }
        }
        return probes;
    }

    private void slow() {
        health.responded(2, LATE, OptionalInt.of(3));
    }

    private void reconnected() {
        health.respondedAfterReconnect(OptionalInt.of(3));
    }

    private void fast() {
        health.responded(3, FAST, OptionalInt.of(2));
    }

    private boolean isDegradedAfter(int intervals, Runnable... responses) {
        for (int interval = 0; interval < intervals; interval++) {
            for (Runnable response : responses) {
                response.run();
            }
            health.endInterval();
        }
        return health.isDegraded();
    }
}
