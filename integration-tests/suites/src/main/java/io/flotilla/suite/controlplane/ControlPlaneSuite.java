package io.flotilla.suite.controlplane;

import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run control-plane}. */
@Command(
        name = "run control-plane",
        mixinStandardHelpOptions = true,
        description = "Creates and deletes topics while brokers are stopped and killed, and checks each"
                + " broker's metadata against a replay of the committed log and against the responses to"
                + " clients.")
public final class ControlPlaneSuite implements Callable<Integer> {
    private static final String NAME = "control-plane";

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
    private long firstSeed = new SplittableRandom().nextInt(1_000_000);

    @Mixin
    private ScenarioRunner runner;

    private ControlPlaneSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ControlPlaneSuite()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        int failed = 0;
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            try (ControlPlaneScenario run = new ControlPlaneScenario(calls, workers, restarts, seed)) {
                ScenarioResult scenarioResult = runner.run(NAME, seed, run);
                failed += ScenarioRunner.verdict(
                        NAME,
                        scenarioResult.passed(),
                        "seed=" + seed + " " + run.details() + " complaints="
                                + scenarioResult.problems().size() + scenarioResult.cause());
            }
        }
        return seeds == 1 ? failed : ScenarioRunner.verdict(NAME, failed == 0, "seeds=" + seeds + " failed=" + failed);
    }
}
