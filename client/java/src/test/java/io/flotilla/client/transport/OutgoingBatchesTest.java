package io.flotilla.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.flotilla.protocol.v1.AppendBatch;
import io.flotilla.protocol.v1.AppendStreamRequest;
import io.flotilla.protocol.v1.LaneBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OutgoingBatchesTest {
    private static final int BATCHES_MAX = 8;

    private final Queue<Runnable> events = new ArrayDeque<>();
    private final List<AppendStreamRequest> sent = new ArrayList<>();
    private final OutgoingBatches outgoing = new OutgoingBatches(events::add, sent::add);

    private void add(int batches, int bytes) {
        for (int lane = 0; lane < batches; lane++) {
            outgoing.add(
                    lane,
                    AppendBatch.newBuilder()
                            .setRecordBatch(ByteString.copyFrom(new byte[bytes]))
                            .build());
        }
    }

    private List<Integer> lanesSent() {
        return sent.stream()
                .flatMap(message -> message.hasBatch()
                        ? Stream.of(message.getLane())
                        : message.getBatches().getBatchesList().stream().map(LaneBatch::getLane))
                .toList();
    }

    @Test
    void shouldSendEachBatchAloneToABrokerThatReportsNoLimit() {
        add(3, 1);

        assertThat(sent).hasSize(3).allMatch(AppendStreamRequest::hasBatch);
    }

    @Test
    void shouldSendTheBatchesOfTheQueuedEventsTogether() {
        outgoing.limit(BATCHES_MAX);
        for (int round = 1; round <= 2; round++) {
            add(3, 1);
            events.remove().run();

            assertThat(sent).hasSize(round);
        }

        assertThat(lanesSent()).containsExactly(0, 1, 2, 0, 1, 2);
        assertThat(events).isEmpty();
    }

    @Test
    void shouldSplitTenTimesTheBatchesOfAMessage() {
        outgoing.limit(BATCHES_MAX);

        add(10 * BATCHES_MAX, 1);

        assertThat(sent).hasSize(10);
        assertThat(lanesSent())
                .isEqualTo(IntStream.range(0, 10 * BATCHES_MAX).boxed().toList());
    }

    @Test
    void shouldSplitTenTimesTheBytesOfAMessage() {
        outgoing.limit(BATCHES_MAX);

        add(30, OutgoingBatches.MESSAGE_BYTES_MAX / 3 - 100);
        events.remove().run();

        assertThat(sent)
                .hasSize(10)
                .allMatch(message -> message.getSerializedSize() < OutgoingBatches.MESSAGE_BYTES_MAX);
        assertThat(lanesSent()).isEqualTo(IntStream.range(0, 30).boxed().toList());
    }
}
