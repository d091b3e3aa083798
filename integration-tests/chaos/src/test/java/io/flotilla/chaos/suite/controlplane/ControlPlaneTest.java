package io.flotilla.chaos.suite.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.suite.Finding;
import io.flotilla.chaos.suite.Ordeals;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Topics are made and deleted while the leader of the metadata is killed; then each broker has what the log leads to. */
final class ControlPlaneTest {
    private static final int CALLS = 60;
    private static final long SEED_THAT_KILLS_THE_LEADER = 40;

    @Test
    @Tag("long")
    void shouldHaveTheMetadataToWhichTheLogLeads(@TempDir Path folder) throws IOException {
        Ordeals ordeals = CommandLine.populateCommand(new Ordeals(), "--directory", folder.toString());
        try (ControlPlaneRun run = new ControlPlaneRun(CALLS, 8, 1, SEED_THAT_KILLS_THE_LEADER)) {
            Finding finding = ordeals.run("control-plane", SEED_THAT_KILLS_THE_LEADER, run);

            assertThat(finding.complaints()).as(run.details()).isEmpty();
            Oracle.Figures figures = run.figures().orElseThrow();
            assertThat(figures.snapshots()).isEqualTo(3);
            assertThat(figures.terms()).isGreaterThan(1);
            assertThat(figures.topicsMade()).isGreaterThan(1);
            assertThat(run.unknown()).as(run.details()).isLessThan(CALLS / 10);
        }
    }
}
