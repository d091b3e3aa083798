package io.flotilla.raftlog.partition.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchQueueTest {
    private static final int ENTRY_BYTES_MAX = 100;
    private static final int ENTRY_BATCHES_MAX = 5;
    private static final int IN_FLIGHT_MAX = 2;

    private final BatchQueue<String> queue = new BatchQueue<>(ENTRY_BYTES_MAX, ENTRY_BATCHES_MAX, IN_FLIGHT_MAX);

    private BatchQueue.Entry<String> take() {
        return queue.next().orElseThrow();
    }

    @Test
    void shouldSendASingleBatchAtOnceWhenIdle() {
        queue.add("a", 10);

        assertThat(take()).isEqualTo(new BatchQueue.Entry<>(List.of("a"), 10));
        assertThat(queue.next()).isEmpty();
    }

    @Test
    void shouldSendLargeEntriesSideBySide() {
        for (String batch : List.of("a", "b")) {
            queue.add(batch, 50);
            assertThat(take().batches()).containsExactly(batch);
        }

        queue.add("c", 50);
        assertThat(queue.next()).isEmpty();
    }

    @Test
    void shouldGatherWhileAnEntryIsInFlight() {
        queue.add("a", 10);
        assertThat(take().batches()).containsExactly("a");
        for (String batch : List.of("c", "d", "e")) {
            queue.add(batch, 10);
            assertThat(queue.next()).isEmpty();
        }

        queue.release(new BatchQueue.Entry<>(List.of("a"), 10));

        assertThat(take().batches()).containsExactly("c", "d", "e");
    }

    @Test
    void shouldFillAnEntryToItsLimits() {
        for (int i = 0; i < 3; i++) {
            queue.add("big " + i, 50);
        }
        for (int i = 0; i < 7; i++) {
            queue.add("small " + i, 1);
        }

        assertThat(take().batches()).containsExactly("big 0", "big 1");
        assertThat(take().batches()).hasSize(ENTRY_BATCHES_MAX).startsWith("big 2", "small 0");
    }

    @Test
    void shouldCountBytesUntilTheyAreAnsweredOrDrained() {
        for (int i = 0; i < 3; i++) {
            queue.add("batch " + i, 100);
        }
        BatchQueue.Entry<String> first = take();

        assertThat(queue.pendingBytes()).isEqualTo(300);
        queue.release(first);
        queue.add("more", 1);
        assertThat(queue.drain()).containsExactly("batch 1", "batch 2", "more");
        assertThat(queue.pendingBytes()).isZero();
        assertThatThrownBy(() -> queue.add("too big", 101)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldKeepOrderAndBoundsWhateverHappens(long seed) {
        Random random = new Random(seed);
        List<BatchQueue.Entry<Integer>> inFlight = new ArrayList<>();
        BatchQueue<Integer> numbers = new BatchQueue<>(ENTRY_BYTES_MAX, ENTRY_BATCHES_MAX, IN_FLIGHT_MAX);
        List<Integer> accepted = new ArrayList<>();
        List<Integer> sent = new ArrayList<>();
        for (int step = 0; step < 5_000; step++) {
            if (random.nextBoolean()) {
                numbers.add(step, 1 + random.nextInt(ENTRY_BYTES_MAX));
                accepted.add(step);
            }
            numbers.next().ifPresent(entry -> {
                inFlight.add(entry);
                sent.addAll(entry.batches());
            });
            if (!inFlight.isEmpty() && random.nextInt(3) == 0) {
                numbers.release(inFlight.remove(random.nextInt(inFlight.size())));
            }

            assertThat(inFlight).as("seed %d", seed).hasSizeLessThanOrEqualTo(IN_FLIGHT_MAX);
            assertThat(inFlight).as("seed %d", seed).allMatch(entry -> entry.bytes() <= ENTRY_BYTES_MAX);
        }
        assertThat(sent).as("seed %d", seed).isEqualTo(accepted.subList(0, sent.size()));
        assertThat(sent).hasSizeGreaterThan(100);
    }
}
