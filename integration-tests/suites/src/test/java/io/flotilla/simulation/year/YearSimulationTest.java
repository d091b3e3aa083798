package io.flotilla.simulation.year;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.year.YearSimulation.Result;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class YearSimulationTest {
    @Test
    void shouldExpireEverythingOnTimeAndLevelOffForNineDays(@TempDir Path directory) {
        Result result = YearSimulation.run(1, 9, directory, line -> {});

        assertThat(result.outages()).isGreaterThan(Duration.ofDays(3));
        assertThat(result.compactions()).isGreaterThan(100);
        assertThat(result.purgedTopics()).isGreaterThan(10);
        assertThat(result.expiredGroups()).isGreaterThan(3);
        assertThat(result.sizesChecked()).isGreaterThan(20);
    }

    @Test
    void shouldRepeatARunWithTheSameSeed(@TempDir Path first, @TempDir Path second) {
        assertThat(YearSimulation.run(2, 1, first, line -> {})).isEqualTo(YearSimulation.run(2, 1, second, line -> {}));
    }
}
