package io.flotilla.broker.kafka.net;

import static io.flotilla.broker.kafka.net.SmallBatchBackpressure.LARGE_RECEIVE_BUFFER_BYTES;
import static io.flotilla.broker.kafka.net.SmallBatchBackpressure.SMALL_RECEIVE_BUFFER_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SmallBatchBackpressureTest {
    private final List<Integer> bufferSizes = new ArrayList<>();
    private final SmallBatchBackpressure backpressure = new SmallBatchBackpressure(bufferSizes::add);

    @Test
    void shouldLeaveTheSocketAloneForFewOrFullBatches() {
        backpressure.onProduce(0, 20);
        backpressure.onProduce(63, 63_000);
        backpressure.onProduce(64, 1 << 20);

        assertThat(backpressure.isActive()).isFalse();
        assertThat(bufferSizes).isEmpty();
    }

    @Test
    void shouldLastUntilTheBatchesHaveGrown() {
        backpressure.onProduce(300, 300_000);
        backpressure.onProduce(10, 10_000);
        assertThat(backpressure.isActive()).isTrue();

        backpressure.onProduce(100, 1 << 20);

        assertThat(backpressure.isActive()).isFalse();
        assertThat(bufferSizes).containsExactly(SMALL_RECEIVE_BUFFER_BYTES, LARGE_RECEIVE_BUFFER_BYTES);
    }
}
