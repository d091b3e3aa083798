package io.flotilla.suite.controlplane;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "control-plane",
        description = "Creates and deletes topics while brokers are stopped and killed, and checks each"
                + " broker's metadata against a replay of the committed log and against the responses to"
                + " clients.")
@Listing(duration = "3 min a seed", needs = "2 cores, 3 GiB")
public final class ControlPlaneSuite extends Suite {
    @Option(names = "--calls", paramLabel = "N", description = "Total number of calls; default ${DEFAULT-VALUE}.")
    private int calls = 1_000;

    @Option(
            names = "--workers",
            paramLabel = "N",
            description = "Number of concurrent calls; default ${DEFAULT-VALUE}.")
    private int workers = 8;

    @Option(
            names = "--restarts",
            paramLabel = "N",
            description = "Number of broker restarts, alternately graceful and by kill; default ${DEFAULT-VALUE}.")
    private int restarts = 12;

    @Option(names = "--seeds", paramLabel = "N", description = "Number of runs, with consecutive seeds; default 1.")
    private int seeds = 1;

    @Option(names = "--seed", paramLabel = "S", description = "Seed of the first run; random by default.")
    private long firstSeed = randomSeed();

    @Mixin
    private ScenarioRunner runner;

    @Override
    protected Verdict run() throws IOException {
        int failed = 0;
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            try (ControlPlaneScenario run = new ControlPlaneScenario(calls, workers, restarts, seed)) {
                ScenarioResult result = runner.run(name(), seed, run);
                Verdict verdict = Verdict.of(
                        result.passed(),
                        "seed=" + seed + " " + run.details() + " complaints="
                                + result.problems().size() + result.cause());
                if (seeds == 1) {
                    return verdict;
                }
                print(verdict);
                failed += result.passed() ? 0 : 1;
            }
        }
        return Verdict.of(failed == 0, "seeds=" + seeds + " failed=" + failed);
    }
}
