package io.flotilla.chaos.selftest;

import io.flotilla.chaos.backend.disk.LoopDisk;
import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.backend.netns.NetnsBackend;
import io.flotilla.chaos.backend.netns.NetnsSettings;
import io.flotilla.chaos.check.CheckReport;
import io.flotilla.chaos.check.Checker;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.inject.Failpoints;
import io.flotilla.chaos.inject.InjectedBug;
import io.flotilla.chaos.port.ClientKind;
import io.flotilla.chaos.run.ChaosRun;
import io.flotilla.chaos.run.PlannedScenario;
import io.flotilla.chaos.run.RunSettings;
import io.flotilla.cluster.DirectoryTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Runs one trial: starts a cluster with or without a bug, runs the bug's scenario, and checks the history. */
final class TrialRunner {
    private static final int HEAP_MIB = 192;

    /** Clusters live for a minute only. */
    private static final List<String> SHORT_LIVED = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    /** Runs are short, and clients wait while a cluster does. */
    private static final long OK_OPERATIONS_MIN = 100;

    private final InjectedBug bug;
    private final boolean injected;
    private final long seed;
    private final ClientKind client;
    private final SelftestScenario scenario;
    private final Path directory;

    /**
     * @param client whose clients use the brokers
     * @param parent of the run's directory
     */
    TrialRunner(TrialTask task, ClientKind client, Path parent) {
        this.bug = task.bug();
        this.injected = task.injected();
        this.seed = task.seed();
        this.client = client;
        this.scenario = SelftestScenarios.of(bug);
        this.directory = parent.resolve(task.name());
    }

    /**
     * Runs the trial. Its directory is deleted if the result is as expected. A trial that cannot start or is aborted
     * reports its problem, and the next selftest repeats it.
     *
     * @throws IOException if that directory cannot be written or deleted
     */
    Trial run() throws IOException {
        long beganNanos = System.nanoTime();
        if (Files.exists(directory)) {
            DirectoryTree.delete(directory);
        }
        Files.createDirectories(directory);
        Set<CheckId> violated = EnumSet.noneOf(CheckId.class);
        String problem = "";
        try {
            CheckReport report = runAndCheck();
            violated.addAll(report.violated());
            if (injected
                    && report.of(CheckId.C18).examples().stream()
                            .noneMatch(example -> SelftestScenarios.shows(bug, example))) {
                violated.remove(CheckId.C18);
            }
            if (!injected && violated.remove(CheckId.C22)) {
                problem = "it proves nothing: "
                        + Objects.requireNonNull(report.results().get(CheckId.C22))
                                .examples();
            }
        } catch (FaultException | IllegalStateException | IOException failed) { // the others go on
            problem = String.valueOf(failed.getMessage());
        }
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos);
        Set<String> missingHits = injected ? bug.missingHits(directory) : Set.of();
        Trial trial = new Trial(bug, injected, seed, violated, missingHits, problem, seconds);
        if (trial.isAsExpected()) {
            DirectoryTree.delete(directory);
        }
        return trial;
    }

    private CheckReport runAndCheck() throws IOException {
        List<String> flags = new ArrayList<>(SHORT_LIVED);
        Failpoints failpoints = new Failpoints(directory, scenario.faultIds());
        boolean usesFailpoints = scenario.faultIds().contains(FaultId.FAILPOINT);
        if (injected) {
            flags.addAll(usesFailpoints ? failpoints.jvmFlags(Optional.of(bug)) : bug.jvmFlags(directory));
        }
        LocalSettings settings = new LocalSettings(scenario.brokers(), directory, HEAP_MIB, scenario.overrides(), flags)
                .enabling(scenario.faultIds())
                .awaiting(scenario.recoveryTimeout());
        try (LocalBackend backend = scenario.requiresDisks()
                ? NetnsBackend.open(new NetnsSettings(settings, LoopDisk.Kind.EXT4))
                : LocalBackend.open(settings)) {
            SelftestFaults.register(bug, backend);
            if (injected && usesFailpoints) { // the backend adds them only to brokers without an agent
                failpoints.register(backend.registry(), backend.site());
            }
            RunSettings run =
                    scenario.settings(Trial.name(bug, injected, seed), seed).with(scenario.clientFor(client));
            ChaosRun.run(run, backend, directory, new PlannedScenario(run, backend, scenario.warmUpRecords()));
        }
        CheckReport report = Checker.check(
                directory.resolve(ChaosRun.HISTORY),
                CheckerSettings.defaults()
                        .withOkOperationsMin(OK_OPERATIONS_MIN)
                        .withRecoveryMax(scenario.recoveryTimeout()));
        report.writeTo(directory);
        return report;
    }
}
