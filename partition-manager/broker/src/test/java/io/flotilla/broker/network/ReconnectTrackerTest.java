package io.flotilla.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ReconnectTrackerTest {
    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final AtomicLong nanos = new AtomicLong();
    private final ReconnectTracker tracker = new ReconnectTracker(nanos::get);

    @Test
    void shouldIgnoreTheFirstConnection() {
        tracker.transportReady(Attributes.EMPTY);

        assertThat(tracker.hasReconnectedWithin(PERIOD)).isFalse();
    }

    @Test
    void shouldReportAFurtherConnectionUntilThePeriodHasPassed() {
        tracker.transportReady(Attributes.EMPTY);
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        tracker.transportReady(Attributes.EMPTY);

        nanos.addAndGet(PERIOD.toNanos() - 1);
        assertThat(tracker.hasReconnectedWithin(PERIOD)).isTrue();
        nanos.incrementAndGet();
        assertThat(tracker.hasReconnectedWithin(PERIOD)).isFalse();
    }
}
