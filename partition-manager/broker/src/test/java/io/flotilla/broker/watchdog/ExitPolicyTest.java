package io.flotilla.broker.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ExitPolicyTest {
    @Test
    void shouldSpreadTheSlotsWheneverEachBrokerAsks() {
        List<Integer> brokers = List.of(2, 5, 8);
        for (long now = 0; now < 60_000; now += 777) {
            for (int rank = 0; rank < brokers.size(); rank++) {
                long delay = ExitPolicy.millisUntilSlot(brokers, brokers.get(rank), now, 6_000);

                assertThat(delay).isBetween(0L, 5_999L);
                assertThat((now + delay) % 6_000).isEqualTo(2_000L * rank);
            }
        }
    }
}
