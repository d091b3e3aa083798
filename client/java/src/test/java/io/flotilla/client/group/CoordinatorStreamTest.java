package io.flotilla.client.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.transport.GroupRequests;
import io.flotilla.protocol.v1.GroupSubscription;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CoordinatorStreamTest {
    private static final long OPENING_MAX = 5_000;
    private static final long SILENCE_MAX = 1_500;

    private final CountingCoordinator coordinator = new CountingCoordinator();
    private final CoordinatorStream stream = new CoordinatorStream(new BrokerAddress("broker-1", 9094), 0);

    @BeforeEach
    void open() {
        stream.opening(coordinator);
    }

    @Test
    void shouldGiveTheCoordinatorLongerToOpenThanToAnswer() {
        assertThat(stream.isSilent(OPENING_MAX, OPENING_MAX, SILENCE_MAX)).isFalse();
        assertThat(stream.isSilent(OPENING_MAX + 1, OPENING_MAX, SILENCE_MAX)).isTrue();

        stream.opened(4_000);

        assertThat(stream.isSilent(4_000 + SILENCE_MAX, OPENING_MAX, SILENCE_MAX))
                .isFalse();
        assertThat(stream.isSilent(4_001 + SILENCE_MAX, OPENING_MAX, SILENCE_MAX))
                .isTrue();
    }

    @Test
    void shouldTellTheCoordinatorNothingBeforeTheStreamIsOpen() {
        stream.heartbeatIfDue(100, 0);

        assertThat(stream.requests()).isEmpty();
        assertThat(coordinator.heartbeats).isZero();
        stream.opened(200);
        assertThat(stream.requests()).contains(coordinator);
    }

    @Test
    void shouldTellWhenTheHeartbeatWasSentThatIsAnswered() {
        stream.opened(0);
        stream.heartbeatIfDue(100, 100);
        stream.heartbeatIfDue(200, 100);

        assertThat(stream.heartbeatAcknowledged(250)).hasValue(100);
        assertThat(stream.heartbeatAcknowledged(260)).hasValue(200);
        assertThat(stream.heartbeatAcknowledged(270)).as("none was sent").isEmpty();
        assertThat(coordinator.heartbeats).isEqualTo(2);
    }

    @Test
    void shouldSendHeartbeatsAsOftenAsTheCoordinatorWantsThemNow() {
        stream.opened(0);

        stream.heartbeatIfDue(999, 1_000);
        assertThat(coordinator.heartbeats).isZero();
        stream.heartbeatIfDue(1_000, 1_000);
        assertThat(coordinator.heartbeats).isEqualTo(1);
        stream.heartbeatIfDue(1_500, 400);
        assertThat(coordinator.heartbeats).as("more often than before").isEqualTo(2);
    }

    @Test
    void shouldTakeWhateverTheCoordinatorSaysForASignOfLife() {
        stream.opened(0);

        stream.received(1_000);
        assertThat(stream.isSilent(1_000 + SILENCE_MAX, OPENING_MAX, SILENCE_MAX))
                .isFalse();

        stream.heartbeatIfDue(1_000, 0);
        assertThat(stream.heartbeatAcknowledged(2_000)).isPresent();
        assertThat(stream.isSilent(2_000 + SILENCE_MAX, OPENING_MAX, SILENCE_MAX))
                .isFalse();
        assertThat(stream.isSilent(2_001 + SILENCE_MAX, OPENING_MAX, SILENCE_MAX))
                .isTrue();
    }

    private static final class CountingCoordinator implements GroupRequests {
        private int heartbeats;

        @Override
        public void heartbeat() {
            heartbeats++;
        }

        @Override
        public void acknowledge(int assignmentVersion) {}

        @Override
        public void subscribe(GroupSubscription subscription) {}

        @Override
        public void leave(boolean keepPlace) {}

        @Override
        public void cancel() {}
    }
}
