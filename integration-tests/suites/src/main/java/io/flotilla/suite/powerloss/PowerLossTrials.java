package io.flotilla.suite.powerloss;

import io.flotilla.chaos.backend.disk.LoopDisk;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.suite.powerloss.PowerCutScenario.Round;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The picocli mixin of both power-loss suites. It runs their trials on each file system and prints the verdict. */
final class PowerLossTrials {
    /** Limits the trials per cluster, because a cluster keeps the topics of all its trials until it is checked. */
    private static final int ROUND_TRIALS_MAX = 10;

    @Option(
            names = "--trials",
            paramLabel = "N",
            description = "Number of power cuts for each file system; default 10.")
    private int trials = 10;

    @Option(names = "--fs", paramLabel = "KIND", description = "Use only ext4 or only xfs; default both.")
    private List<LoopDisk.Kind> kinds = List.of(LoopDisk.Kind.values());

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Seed for the victims, the timing and the traffic; random by default.")
    private long seed = new SplittableRandom().nextInt(1_000_000);

    @Mixin
    private ScenarioRunner runner;

    private final long startNanos = System.nanoTime();
    private final List<String> skipped = new ArrayList<>();
    private int done;
    private int failed;
    private long acknowledged;

    /** Runs all rounds that this machine supports, and returns their scenarios. */
    <T extends PowerCutScenario> List<T> run(String suite, Function<Round, T> maker) throws IOException {
        List<T> endured = new ArrayList<>();
        for (LoopDisk.Kind kind : kinds) {
            if (isSkipped(kind)) {
                continue;
            }
            for (int first = 0; first < trials; first += ROUND_TRIALS_MAX) {
                T scenario = maker.apply(new Round(kind, seed, first, Math.min(ROUND_TRIALS_MAX, trials - first)));
                ScenarioResult scenarioResult = runner.run(suite + "-" + kind, seed + first, scenario);
                endured.add(scenario);
                done += scenario.done();
                failed += scenarioResult.passed() ? 0 : 1;
                acknowledged += scenarioResult.sends().acknowledged();
            }
        }
        return endured;
    }

    private boolean isSkipped(LoopDisk.Kind kind) throws IOException {
        Path probe = Files.createTempDirectory(Files.createDirectories(runner.parent()), "flotilla-probe-");
        Optional<String> obstacle = LoopDisk.unsupportedReason(kind, probe);
        DirectoryTree.delete(probe);
        if (obstacle.isPresent()) {
            System.out.println(kind + " is skipped: " + obstacle.get());
            skipped.add(kind.toString());
        }
        return obstacle.isPresent();
    }

    /**
     * Prints the verdict, in which {@code failed} counts rounds, and returns the exit code.
     *
     * @param figures the suite's own results, each preceded by a space
     */
    int verdict(String suite, String figures) {
        System.out.println("VERDICT " + suite + " " + (failed > 0 ? "FAIL" : done > 0 ? "PASS" : "SKIPPED")
                + " seed=" + seed + " trials=" + done + figures + " failed=" + failed + " acknowledged=" + acknowledged
                + " seconds=" + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds()
                + " skipped=" + (skipped.isEmpty() ? "none" : String.join(",", skipped)));
        return failed == 0 ? 0 : 1;
    }
}
