package io.flotilla.broker.kafka.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EndTxnOrderTest {
    private int term = 1;
    private long nowNanos;
    private final EndTxnOrder order = new EndTxnOrder(() -> term, () -> nowNanos);

    private void add(String id, long connectedNanos) {
        assertThat(order.add(id, connectedNanos, () -> true)).isTrue();
    }

    private boolean ends(String id, long connectedNanos) {
        return order.end(id, connectedNanos, () -> true).isPresent();
    }

    @Test
    void shouldDropAnEndFromAConnectionOlderThanTheLatestThatAdded() {
        add("pay", 10);
        assertThat(ends("pay", 10)).isTrue();

        add("pay", 20);
        add("pay", 10);

        assertThat(List.of(ends("pay", 10), ends("pay", 20), ends("pay", 30))).containsExactly(false, true, true);
    }

    @Test
    void shouldNotKnowTheOrderOfConnectionsThatAreOlderThanItsTerm() {
        add("pay", 10);

        term++;
        nowNanos = 50;

        assertThat(List.of(order.isUnknown("pay", 10), order.isUnknown("pay", 60)))
                .containsExactly(true, false);
        assertThat(ends("pay", 10)).isTrue();
    }

    @Test
    void shouldNotKnowTheOrderOfAnIdThatItHasForgotten() {
        add("pay", 20);

        IntStream.range(0, 10 * EndTxnOrder.TRACKED_MAX).forEach(other -> add("other-" + other, 5));

        assertThat(List.of(order.isUnknown("pay", 10), order.isUnknown("other-0", 10), order.isUnknown("pay", 20)))
                .containsExactly(true, true, false);
    }
}
