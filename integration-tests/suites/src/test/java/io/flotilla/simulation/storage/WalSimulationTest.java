package io.flotilla.simulation.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.simulation.disk.SyncRule;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WalSimulationTest {
    private static final int STEPS = 600;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldKeepWhatWasAcknowledgedWheneverThePowerGoes(long seed) {
        assertThat(WalSimulation.run(seed, STEPS, SyncRule.HONEST)).isGreaterThan(STEPS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log_0000", "manifest", ".log", "wal", "0001-0"})
    void shouldNoticeASyncThatIsLeftOut(String ofFile) {
        SyncRule lying = (name, directory) -> name.contains(ofFile) ? SyncRule.Outcome.DROPPED : SyncRule.Outcome.DONE;

        assertThatThrownBy(() -> WalSimulation.run(1, STEPS, lying)).isInstanceOf(Violation.class);
    }
}
