package io.flotilla.suite.powerloss;

import io.flotilla.chaos.backend.disk.LoopDisk;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.suite.checkout.JvmFlags;
import io.flotilla.suite.powerloss.PowerCutScenario.Round;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The base of both power-loss suites, which runs their trials on each file system. */
abstract class PowerLossTrials extends Suite {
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
    private long seed = randomSeed();

    @Mixin
    private ScenarioRunner runner;

    private final List<String> skipped = new ArrayList<>();
    private int done;
    private int failed;
    private long acknowledged;

    /** Runs all rounds that this machine supports, and returns their scenarios. */
    <T extends PowerCutScenario> List<T> runRounds(Function<Round, T> factory) throws IOException {
        JvmFlags.useQuickStart();
        List<T> scenarios = new ArrayList<>();
        for (LoopDisk.Kind kind : kinds) {
            if (isSkipped(kind)) {
                continue;
            }
            for (int first = 0; first < trials; first += ROUND_TRIALS_MAX) {
                T scenario = factory.apply(new Round(kind, seed, first, Math.min(ROUND_TRIALS_MAX, trials - first)));
                ScenarioResult scenarioResult = runner.run(name() + "-" + kind, seed + first, scenario);
                scenarios.add(scenario);
                done += scenario.done();
                failed += scenarioResult.passed() ? 0 : 1;
                acknowledged += scenarioResult.sends().acknowledged();
            }
        }
        return scenarios;
    }

    private boolean isSkipped(LoopDisk.Kind kind) throws IOException {
        Optional<String> unsupported = runner.unsupportedReason(kind);
        if (unsupported.isPresent()) {
            System.out.println(kind + " is skipped: " + unsupported.get());
            skipped.add(kind.toString());
        }
        return unsupported.isPresent();
    }

    /**
     * Returns the verdict, in which {@code failed} counts rounds.
     *
     * @param figures the suite's own results, each preceded by a space
     */
    Verdict verdict(String figures) {
        String details =
                "seed=" + seed + " trials=" + done + figures + " failed=" + failed + " acknowledged=" + acknowledged
                        + " seconds=" + elapsed().toSeconds()
                        + " skipped=" + (skipped.isEmpty() ? "none" : String.join(",", skipped));
        return failed == 0 && done == 0 ? Verdict.skipped(details) : Verdict.of(failed == 0, details);
    }
}
