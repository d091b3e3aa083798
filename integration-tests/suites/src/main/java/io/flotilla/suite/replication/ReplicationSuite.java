package io.flotilla.suite.replication;

import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run replication}. */
@Command(
        name = "run replication",
        mixinStandardHelpOptions = true,
        description = "Injects five kinds of fault into a cluster of three broker processes while clients"
                + " write, then checks the clients' history and the replicas' files.")
public final class ReplicationSuite implements Callable<Integer> {
    private static final String NAME = "replication";

    @Option(names = "--seeds", paramLabel = "N", description = "Number of runs, with consecutive seeds; default 5.")
    private int seeds = 5;

    @Option(names = "--seed", paramLabel = "S", description = "Seed of the first run; random by default.")
    private long firstSeed = new SplittableRandom().nextInt(1_000_000);

    @Mixin
    private ScenarioRunner runner;

    private ReplicationSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ReplicationSuite()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        int failed = 0;
        long acknowledged = 0;
        Duration longestSilence = Duration.ZERO;
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            ScenarioResult scenarioResult = runner.run(NAME, seed, new ReplicationScenario(seed));
            Duration silence = scenarioResult.sends().longestSilence();
            failed += ScenarioRunner.verdict(
                    NAME,
                    scenarioResult.passed(),
                    "seed=" + seed + " acknowledged=" + scenarioResult.sends().acknowledged() + " read="
                            + scenarioResult.read() + " longest_silence=" + ScenarioRunner.seconds(silence)
                            + scenarioResult.cause());
            acknowledged += scenarioResult.sends().acknowledged();
            longestSilence = silence.compareTo(longestSilence) > 0 ? silence : longestSilence;
        }
        if (seeds != 1) {
            ScenarioRunner.verdict(
                    NAME,
                    failed == 0,
                    "seeds=" + seeds + " failed=" + failed + " acknowledged=" + acknowledged + " longest_silence="
                            + ScenarioRunner.seconds(longestSilence));
        }
        return failed == 0 ? 0 : 1;
    }
}
