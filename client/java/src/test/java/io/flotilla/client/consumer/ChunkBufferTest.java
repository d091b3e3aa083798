package io.flotilla.client.consumer;

import static io.flotilla.client.consumer.FetchFixtures.P0;
import static io.flotilla.client.consumer.FetchFixtures.P1;
import static io.flotilla.client.consumer.FetchFixtures.WINDOW_BYTES;
import static io.flotilla.client.consumer.FetchFixtures.chunk;
import static io.flotilla.client.consumer.FetchFixtures.cursor;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.Position;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChunkBufferTest {
    private final RecordingBroker broker = new RecordingBroker();
    private final BrokerStream stream = FetchFixtures.stream(broker);
    private final Cursor first = cursor(P0, Position.offset(0));
    private final Cursor second = cursor(P1, Position.offset(0));
    private final ChunkBuffer buffer = new ChunkBuffer();

    @BeforeEach
    void attach() {
        stream.attach(first, "", 1);
        stream.attach(second, "", 2);
        broker.takeRequests();
    }

    @Test
    void shouldHoldCreditUntilAChunkIsReleased() {
        arrive(1, 10, WINDOW_BYTES);

        BufferedChunk taken = buffer.take().orElseThrow();
        assertThat(broker.takeRequests()).isEmpty();

        buffer.release(taken);
        assertThat(broker.takeRequests()).containsExactly("grant 2000");
    }

    @Test
    void shouldDropOnlyWhatASeekHasMadeMeaningless() {
        arrive(1, 10, 300);
        arrive(2, 20, 200);
        arrive(1, 30, 300);
        first.seek(Position.offset(5));
        broker.takeRequests();

        buffer.dropStale();

        assertThat(broker.takeRequests()).as("room for others").containsExactly("grant 1300", "grant 1600");
        assertThat(buffer.take()).map(BufferedChunk::cursor).contains(second);
        assertThat(buffer.take()).isEmpty();
    }

    @Test
    void shouldGiveBackTheRoomOfAChunkThatBecameMeaninglessWhileItWasRead() {
        arrive(1, 10, WINDOW_BYTES);
        BufferedChunk taken = buffer.take().orElseThrow();
        first.seek(Position.offset(0));
        first.fail(new Refused(ErrorCode.CORRUPT_BATCH, "unreadable"));
        broker.takeRequests();

        buffer.release(taken);

        assertThat(broker.takeRequests()).containsExactly("grant 2000");
        assertThat(first.failureToThrow()).as("it counts no longer as buffered").isPresent();
    }

    private void arrive(long assignmentId, long nextOffset, int bytes) {
        stream.received(chunk(assignmentId == 1 ? P0 : P1, assignmentId, nextOffset, bytes), 0)
                .ifPresent(buffer::add);
    }
}
