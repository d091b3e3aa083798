package io.flotilla.broker.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.partition.PartitionId;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PauseExemptionsTest {
    private static final PartitionId IDLE = new PartitionId(new UUID(1, 1), 0);
    private static final PartitionId GROWING = new PartitionId(new UUID(1, 1), 1);
    private static final PartitionId NOT_NEEDED = new PartitionId(new UUID(1, 1), 2);

    private final PauseExemptions exemptions = new PauseExemptions(1_600, id -> !id.equals(NOT_NEEDED));

    @Test
    void shouldExemptOnlyNeededReplicasAndOnlyWhileSomeSpaceIsLeft() {
        assertThat(exemptions.mayStayOpen(NOT_NEEDED, 0, 700)).isFalse();
        assertThat(exemptions.mayReopen(NOT_NEEDED, 700)).isFalse();
        assertThat(exemptions.mayStayOpen(IDLE, 0, 100)).isTrue();
        assertThat(exemptions.mayStayOpen(IDLE, 0, 99)).isFalse();
        assertThat(exemptions.mayReopen(IDLE, 199)).isFalse();
        assertThat(exemptions.mayReopen(IDLE, 200)).isTrue();
    }

    @Test
    void shouldPauseOnlyTheReplicaThatGrowsByTenTimesTheBudget() {
        for (long grown = 0; grown <= 2_000; grown += 50) {
            assertThat(exemptions.mayStayOpen(GROWING, 5_000 + grown, 700)).isEqualTo(grown <= 200);
            assertThat(exemptions.mayStayOpen(IDLE, 5_000, 700)).isTrue();
        }
        assertThat(exemptions.mayReopen(GROWING, 700)).isFalse();

        exemptions.reset();

        assertThat(exemptions.mayReopen(GROWING, 700)).isTrue();
    }
}
