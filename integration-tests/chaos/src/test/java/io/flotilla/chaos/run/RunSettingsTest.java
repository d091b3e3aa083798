package io.flotilla.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.plan.Plan;
import io.flotilla.chaos.plan.PlanFile;
import io.flotilla.chaos.plan.PlanGenerator;
import io.flotilla.chaos.plan.Scenario;
import io.flotilla.chaos.port.ClientKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunSettingsTest {
    private static final Plan PLAN =
            PlanGenerator.random(3, Duration.ofMinutes(1), 3, EnumSet.of(FaultId.KILL, FaultId.PAUSE));

    @Test
    void shouldReplayWhatWasRun(@TempDir Path directory) throws IOException {
        RunSettings usual = RunSettings.of("nightly", PLAN);
        RunSettings settings = usual.with(usual.workload().withRecordsPerSecond(77.5))
                .with(ClientKind.KAFKA)
                .withWorkloads(Set.of("W2", "reads"));

        settings.write(directory);

        assertThat(RunSettings.replaying(directory)).isEqualTo(settings);
    }

    @Test
    void shouldNotAddTheCompactionWorkloadToARunThatHadNone(@TempDir Path directory) throws IOException {
        PlanFile.write(PLAN, directory);
        Files.writeString(directory.resolve(RunSettings.FILE), "workloads=W1 W2 W3 W6 W7 W9 reads\n");

        assertThat(RunSettings.replaying(directory).workloads())
                .containsExactly("W1", "W2", "W3", "W6", "W7", "W9", "reads");
    }

    @Test
    void shouldReplayAPlanAlone(@TempDir Path directory) throws IOException {
        PlanFile.write(PLAN, directory);

        assertThat(RunSettings.replaying(directory)).isEqualTo(RunSettings.of("random", PLAN));
    }

    @Test
    void shouldTakeTheRateOfAScenario() {
        RunSettings settings = RunSettings.of(Scenario.B27, Scenario.B27.plan(1, 3));

        assertThat(settings.workload().recordsPerSecond()).isEqualTo(Scenario.B27.recordsPerSecond());
    }

    @Test
    void shouldLeaveOutWhatKafkasClientsCannotDo() {
        RunSettings settings = RunSettings.of("test", PLAN).with(ClientKind.KAFKA);

        assertThat(settings.workloads()).containsExactly("W1", "W10", "W2", "W3", "W5", "W6", "W9", "reads");
        assertThatThrownBy(() -> settings.withWorkloads(Set.of("W7"))).hasMessageContaining("W7");
    }

    @Test
    void shouldMakeConditionalAppendsOnlyWithTheSdk() {
        RunSettings settings = RunSettings.of("test", PLAN);

        assertThat(settings.workloads()).contains("W11");
        assertThatThrownBy(() -> settings.with(ClientKind.KAFKA).withWorkloads(Set.of("W11")))
                .hasMessageContaining("W11");
    }

    @Test
    void shouldRecreateTopicsOnlyWithKafkasClients() {
        RunSettings settings = RunSettings.of("test", PLAN);

        assertThat(settings.workloads()).doesNotContain("W10");
        assertThat(settings.with(ClientKind.KAFKA).with(ClientKind.FLOTILLA).workloads())
                .doesNotContain("W10");
        assertThatThrownBy(() -> settings.withWorkloads(Set.of("W10"))).hasMessageContaining("--client kafka");
    }

    @Test
    void shouldNotAddTheRecreationWorkloadToARunThatHadNone(@TempDir Path directory) throws IOException {
        PlanFile.write(PLAN, directory);
        Files.writeString(directory.resolve(RunSettings.FILE), "client=kafka\nworkloads=W1 W2\n");

        assertThat(RunSettings.replaying(directory).with(ClientKind.KAFKA).workloads())
                .containsExactly("W1", "W2");
    }

    @Test
    void shouldRefuseAWorkloadThatItDoesNotKnow() {
        RunSettings settings = RunSettings.of("test", PLAN);

        assertThatThrownBy(() -> settings.withWorkloads(Set.of("W8"))).hasMessageContaining("W8");
    }
}
