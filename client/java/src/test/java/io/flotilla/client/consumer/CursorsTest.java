package io.flotilla.client.consumer;

import static io.flotilla.client.consumer.FetchFixtures.P0;
import static io.flotilla.client.consumer.FetchFixtures.P1;
import static io.flotilla.client.consumer.FetchFixtures.chunk;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.Position;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CursorsTest {
    private final Cursors cursors = new Cursors(FetchFixtures::schedule);

    @Test
    void shouldLeaveAPartitionThatStaysWhereItIs() {
        cursors.assign(Map.of(P0, StartPosition.at(Position.offset(3))), 0);

        cursors.assign(Map.of(P0, StartPosition.at(Position.beginning()), P1, StartPosition.at(Position.offset(8))), 0);

        assertThat(cursors.partitions()).containsOnly(P0, P1);
        assertThat(cursors.get(P0).position()).hasValue(3);
        assertThat(cursors.get(P1).position()).hasValue(8);
    }

    @Test
    void shouldRestartWithAPartitionOfAnotherTopic() {
        cursors.assign(Map.of(P0, new StartPosition(Position.offset(3), "0a")), 0);

        cursors.assign(Map.of(P0, new StartPosition(Position.offset(8), "0b")), 0);

        assertThat(cursors.get(P0).position()).hasValue(8);
    }

    @Test
    void shouldStopReadingAPartitionThatGoes() {
        RecordingBroker broker = new RecordingBroker();
        BrokerStream stream = FetchFixtures.stream(broker);
        cursors.assign(Map.of(P0, StartPosition.at(Position.offset(0))), 0);
        stream.attach(cursors.get(P0), "", 1);
        BufferedChunk chunk = stream.received(chunk(P0, 1, 10, 10), 0).orElseThrow();
        broker.takeRequests();

        cursors.assign(Map.of(P1, StartPosition.at(Position.offset(0))), 0);

        assertThat(broker.takeRequests()).containsExactly("unassign orders-0");
        assertThat(chunk.isCurrent()).isFalse();
        assertThatThrownBy(() -> cursors.get(P0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("partition orders-0 is not assigned: [orders-1]");
    }

    @Test
    void shouldTellWhichPartitionsLackAPositionAndWhichABroker() {
        cursors.assign(Map.of(P0, StartPosition.at(Position.end()), P1, StartPosition.at(Position.offset(0))), 5);

        assertThat(cursors.needingPosition(4)).as("not yet").isEmpty();
        assertThat(cursors.needingPosition(5)).containsExactly(cursors.get(P0));
        assertThat(cursors.needingStream(5)).containsExactly(cursors.get(P1));
    }

    @Test
    void shouldThrowTheFailureOfAnyPartition() {
        cursors.assign(Map.of(P0, StartPosition.at(Position.offset(0)), P1, StartPosition.at(Position.offset(0))), 0);
        cursors.throwFailures();
        Refused failure = new Refused(ErrorCode.UNKNOWN_TOPIC, "no such topic");

        cursors.get(P1).fail(failure);

        assertThatThrownBy(cursors::throwFailures).isSameAs(failure);
    }
}
