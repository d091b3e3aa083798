package io.flotilla.simulation.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.simulation.disk.SyncRule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactionSimulationTest {
    private static final int STEPS = 40;

    @ParameterizedTest
    @ValueSource(longs = {1, 14})
    void shouldComeToTheSameFilesWheneverThePowerGoes(long seed) {
        assertThat(CompactionSimulation.run(seed, STEPS, SyncRule.HONEST)).isGreaterThan(STEPS);
    }

    @Test
    void shouldHaveTheSameCheckpointWhetherTrimmedRecordsWereCompactedOrNot() {
        assertThat(CompactionSimulation.run(15, 50, SyncRule.HONEST)).isGreaterThan(50);
    }

    @Test
    void shouldNoticeThatCompactedFilesAreNotSynced() {
        SyncRule lying =
                (name, directory) -> name.contains(".cleaned-") ? SyncRule.Outcome.DROPPED : SyncRule.Outcome.DONE;

        assertThatThrownBy(() -> CompactionSimulation.run(1, STEPS, lying)).isInstanceOf(Violation.class);
    }
}
