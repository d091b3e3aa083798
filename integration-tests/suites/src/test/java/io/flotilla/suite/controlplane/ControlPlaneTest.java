package io.flotilla.suite.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Creates and deletes topics while the metadata leader is killed, and then compares each broker's image with a replay
 * of the log.
 */
final class ControlPlaneTest {
    private static final int CALLS = 60;
    private static final long SEED_THAT_KILLS_THE_LEADER = 40;

    @Test
    @Tag("long")
    void shouldHaveTheMetadataToWhichTheLogLeads(@TempDir Path directory) throws IOException {
        ScenarioRunner runner = CommandLine.populateCommand(new ScenarioRunner(), "--directory", directory.toString());
        try (ControlPlaneScenario run = new ControlPlaneScenario(CALLS, 8, 1, SEED_THAT_KILLS_THE_LEADER)) {
            ScenarioResult scenarioResult = runner.run("control-plane", SEED_THAT_KILLS_THE_LEADER, run);

            assertThat(scenarioResult.problems()).as(run.details()).isEmpty();
            MetadataChecker.Statistics figures = run.figures().orElseThrow();
            assertThat(figures.snapshots()).isEqualTo(3);
            assertThat(figures.terms()).isGreaterThan(1);
            assertThat(figures.topicsMade()).isGreaterThan(1);
            assertThat(run.unknown()).as(run.details()).isLessThan(CALLS / 10);
        }
    }
}
