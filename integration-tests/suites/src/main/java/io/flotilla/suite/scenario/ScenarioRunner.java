package io.flotilla.suite.scenario;

import io.flotilla.chaos.backend.disk.LoopDisk;
import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.check.CheckReport;
import io.flotilla.chaos.check.Checker;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.history.SendStatistics;
import io.flotilla.chaos.inject.InjectedBug;
import io.flotilla.chaos.plan.Plan;
import io.flotilla.chaos.run.ChaosRun;
import io.flotilla.chaos.run.RunSettings;
import io.flotilla.chaos.run.RunSummary;
import io.flotilla.cluster.DirectoryTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Runs and checks a suite's scenarios. A suite includes it as a picocli mixin, which adds its options. */
public final class ScenarioRunner {
    private static final int BROKERS = 3;
    private static final int HEAP_MIB = 256;
    private static final int EXAMPLES_SHOWN = 3;
    private static final Duration HEALED = Duration.ofSeconds(3);
    private static final Duration FINAL_TIMEOUT = Duration.ofMinutes(1);

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Directory for data and logs; default a temporary directory.")
    private Path parent = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(
            names = "--plant",
            paramLabel = "BUG",
            description = "Inject a bug of chaos selftest into the brokers, to verify that the suite fails:"
                    + " ${COMPLETION-CANDIDATES}.")
    private @Nullable InjectedBug bug;

    /** Returns why the runs cannot have disks with this file system and a power switch, or empty if they can. */
    public Optional<String> unsupportedReason(LoopDisk.Kind fileSystem) throws IOException {
        Path probe = Files.createTempDirectory(Files.createDirectories(parent), "flotilla-probe-");
        Optional<String> reason = LoopDisk.unsupportedReason(fileSystem, probe);
        DirectoryTree.delete(probe);
        return reason;
    }

    /**
     * Runs a scenario and prints its problems. The run's directory is deleted if it passes.
     *
     * @param name the suite's name, usable in a directory name
     */
    public ScenarioResult run(String name, long seed, SuiteScenario scenario) throws IOException {
        Path directory =
                Files.createTempDirectory(Files.createDirectories(parent), "flotilla-" + name + "-" + seed + "-");
        System.out.println("seed " + seed + ": data, logs and history in " + directory);
        ScenarioResult scenarioResult;
        try {
            scenarioResult = check(directory, scenario, execute(name, seed, scenario, directory));
        } catch (FaultException | IllegalStateException failure) {
            failure.printStackTrace(System.out);
            scenarioResult = new ScenarioResult(
                    Set.of(), List.of(String.valueOf(failure.getMessage())), SendStatistics.NONE, Map.of());
        }
        scenarioResult.problems().forEach(System.out::println);
        if (bug != null) {
            System.out.println("injected " + bug + " (" + bug.description() + "): found by " + scenarioResult.violated()
                    + ", rules that never fired " + bug.missingHits(directory));
        }
        if (scenarioResult.passed()) {
            DirectoryTree.delete(directory);
        }
        return scenarioResult;
    }

    /** Runs the scenario and returns the problems that the run and the scenario's own checks found. */
    private List<String> execute(String name, long seed, SuiteScenario scenario, Path directory) throws IOException {
        List<String> flags = bug == null ? List.of() : bug.jvmFlags(directory);
        LocalSettings usual = new LocalSettings(BROKERS, directory, HEAP_MIB, Map.of(), flags).enabling(Set.of());
        try (LocalBackend backend = scenario.open(usual)) {
            RunSettings settings = new RunSettings(
                    name,
                    new Plan(seed, name, backend.nodes().size(), 0, List.of(), 0),
                    scenario.workloadSettings(seed),
                    scenario.client(),
                    Set.of(),
                    HEALED,
                    scenario.restartsAtEnd(),
                    FINAL_TIMEOUT);
            RunSummary summary = ChaosRun.run(
                    scenario.runSettings(settings), backend, directory, new FailureRecordingScenario(scenario));
            List<String> problems = new ArrayList<>(summary.remarks());
            // The checker does not see a fault that could not be injected or had no target.
            problems.addAll(summary.unverified());
            if (summary.counts().containsKey("fault skipped")) {
                problems.add("a fault had no target; the history's step 'skipped' says why");
            }
            problems.addAll(scenario.verify(backend));
            return problems;
        }
    }

    private static ScenarioResult check(Path directory, SuiteScenario scenario, List<String> others) {
        Path history = directory.resolve(ChaosRun.HISTORY);
        CheckReport report = Checker.check(history, scenario.checkerSettings());
        report.writeTo(directory);
        List<String> problems = new ArrayList<>(others);
        if (!report.passes()) {
            problems.add(report.toText(EXAMPLES_SHOWN));
        }
        return new ScenarioResult(
                report.violated(), List.copyOf(problems), SendStatistics.of(history), report.counters());
    }

    /** Formats a duration for a verdict line. */
    public static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.2fs", duration.toMillis() / 1e3);
    }
}
