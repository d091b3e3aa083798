package io.flotilla.client.consumer;

import static io.flotilla.client.consumer.FetchFixtures.P0;
import static io.flotilla.client.consumer.FetchFixtures.P1;
import static io.flotilla.client.consumer.FetchFixtures.WINDOW_BYTES;
import static io.flotilla.client.consumer.FetchFixtures.chunk;
import static io.flotilla.client.consumer.FetchFixtures.cursor;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.Position;
import io.flotilla.client.transport.WirePartition;
import io.flotilla.protocol.v1.PartitionPosition;
import io.flotilla.protocol.v1.ReadHeartbeat;
import org.junit.jupiter.api.Test;

class BrokerStreamTest {
    private static final long SILENCE_MAX = 3_000;

    private final RecordingBroker broker = new RecordingBroker();
    private final Cursor first = cursor(P0, Position.offset(5));
    private final Cursor second = cursor(P1, Position.offset(7));

    @Test
    void shouldAskForNothingBeforeItIsOpen() {
        BrokerStream stream = new BrokerStream(FetchFixtures.BROKER, WINDOW_BYTES, 0, opening -> broker);

        stream.attach(first, "", 1);
        assertThat(broker.takeRequests()).isEmpty();

        stream.opened(1);
        assertThat(broker.takeRequests()).containsExactly("grant 1000", "assign orders-0 at 5 as 1");
    }

    @Test
    void shouldTellTheBrokerWhoComesAndGoes() {
        BrokerStream stream = FetchFixtures.stream(broker);

        stream.attach(first, "", 1);
        stream.attach(second, "", 2);
        first.seek(Position.offset(100));

        assertThat(broker.takeRequests())
                .containsExactly("assign orders-0 at 5 as 1", "assign orders-1 at 7 as 2", "unassign orders-0");
        assertThat(stream.isIdle()).isFalse();
        second.pause();
        assertThat(stream.isIdle()).isTrue();
    }

    @Test
    void shouldKnowTheTopicOfAPositionOnceABrokerHasReadThere() {
        BrokerStream stream = FetchFixtures.stream(broker);

        stream.attach(first, "0a", 1);
        assertThat(broker.takeRequests()).containsExactly("assign orders-0 of 0a at 5 as 1");
        assertThat(first.topicId())
                .as("the name may have another topic already")
                .isEmpty();

        stream.received(chunk(P0, 1, 25, 100), 1);
        assertThat(first.topicId()).isEqualTo("0a");
    }

    @Test
    void shouldReadOnBehindAChunk() {
        BrokerStream stream = FetchFixtures.stream(broker);
        stream.attach(first, "", 1);

        BufferedChunk arrived = stream.received(chunk(P0, 1, 25, 100), 1).orElseThrow();

        assertThat(arrived.startOffset()).isEqualTo(5);
        assertThat(arrived.endOffset()).isEqualTo(25);
        assertThat(first.fetchOffset()).isEqualTo(25);
        assertThat(first.position()).as("nothing is returned yet").hasValue(5);
        assertThat(first.highWatermark()).hasValue(25);
    }

    @Test
    void shouldDropWhatWasSentForAnEarlierAssignment() {
        BrokerStream stream = FetchFixtures.stream(broker);
        stream.attach(first, "", 1);
        first.seek(Position.offset(2));
        stream.attach(first, "", 2);
        broker.takeRequests();

        assertThat(stream.received(chunk(P0, 1, 25, 400), 1)).isEmpty();
        assertThat(broker.takeRequests()).as("its room is given back").containsExactly("grant 1400");
        assertThat(first.fetchOffset()).isEqualTo(2);
        assertThat(stream.ended(P0, 1, 1)).isEmpty();
        assertThat(stream.ended(P0, 2, 1)).contains(first);
    }

    @Test
    void shouldDropWhatIsBufferedAlready() {
        BrokerStream stream = FetchFixtures.stream(broker);
        stream.attach(first, "", 1);
        stream.received(chunk(P0, 1, 25, 100), 1);

        assertThat(stream.received(chunk(P0, 1, 25, 100), 1)).isEmpty();
        assertThat(stream.received(chunk(P0, 1, 26, 100), 1)).isPresent();
    }

    @Test
    void shouldHearHowFarItsPartitionsAre() {
        BrokerStream stream = FetchFixtures.stream(broker);
        stream.attach(first, "", 1);

        stream.heartbeat(
                ReadHeartbeat.newBuilder()
                        .addPositions(PartitionPosition.newBuilder()
                                .setPartition(WirePartition.toProto(P0))
                                .setHighWatermark(9))
                        .addPositions(PartitionPosition.newBuilder()
                                .setPartition(WirePartition.toProto(P1))
                                .setHighWatermark(9))
                        .build(),
                1);

        assertThat(first.lag()).isEqualTo(4);
        assertThat(second.highWatermark()).as("read elsewhere").isEmpty();
    }

    @Test
    void shouldBeSilentWhenTheBrokerOwesAWordForTooLong() {
        BrokerStream stream = FetchFixtures.stream(broker);
        stream.heartbeat(ReadHeartbeat.getDefaultInstance(), 1_000);

        assertThat(stream.isSilent(1_000 + SILENCE_MAX, SILENCE_MAX)).isFalse();
        assertThat(stream.isSilent(1_001 + SILENCE_MAX, SILENCE_MAX)).isTrue();
    }

    @Test
    void shouldBeSilentWhenItNeverOpens() {
        BrokerStream stream = new BrokerStream(FetchFixtures.BROKER, WINDOW_BYTES, 0, opening -> broker);

        assertThat(stream.isSilent(SILENCE_MAX, SILENCE_MAX)).isFalse();
        assertThat(stream.isSilent(SILENCE_MAX + 1, SILENCE_MAX)).isTrue();
    }

    @Test
    void shouldNotBlameABrokerThatHasNoCredit() {
        BrokerStream stream = FetchFixtures.stream(broker);
        stream.attach(first, "", 1);

        BufferedChunk all = stream.received(chunk(P0, 1, 25, WINDOW_BYTES), 0).orElseThrow();
        assertThat(stream.isSilent(Long.MAX_VALUE, SILENCE_MAX)).isFalse();

        stream.releaseCredit(all.sizeInBytes());
        assertThat(stream.isSilent(Long.MAX_VALUE, SILENCE_MAX)).isTrue();
    }

    @Test
    void shouldLetItsCursorsGoWhenItIsClosed() {
        BrokerStream stream = FetchFixtures.stream(broker);
        stream.attach(first, "", 1);
        BufferedChunk held = stream.received(chunk(P0, 1, 25, WINDOW_BYTES), 0).orElseThrow();
        broker.takeRequests();
        assertThat(first.needsStream(0)).isFalse();

        assertThat(stream.close()).containsExactly(first);

        assertThat(first.needsStream(0)).isTrue();
        stream.releaseCredit(held.sizeInBytes());
        assertThat(broker.takeRequests()).as("nothing is granted any more").containsExactly("cancel");
    }
}
