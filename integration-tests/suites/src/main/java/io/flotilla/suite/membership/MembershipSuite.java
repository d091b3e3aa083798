package io.flotilla.suite.membership;

import io.flotilla.chaos.history.SendStatistics;
import io.flotilla.suite.scenario.ProgressLog;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run membership}. */
@Command(
        name = "run membership",
        mixinStandardHelpOptions = true,
        description = "Adds and decommissions brokers, wipes disks and restarts all brokers while clients"
                + " write, then checks the clients' history and the replicas' files.")
public final class MembershipSuite implements Callable<Integer> {
    @Option(
            names = "--scenarios",
            split = ",",
            paramLabel = "NAME",
            description = "Any of ${COMPLETION-CANDIDATES}; default all.")
    private List<MembershipChange> scenarios = List.of(MembershipChange.values());

    @Option(
            names = "--repetitions",
            paramLabel = "N",
            description = "Number of runs of each scenario; default ${DEFAULT-VALUE}.")
    private int repetitions = 1;

    @Option(names = "--seed", paramLabel = "S", description = "Seed of the first run; random by default.")
    private long firstSeed = new SplittableRandom().nextInt(1_000_000);

    @Option(
            names = "--outage",
            paramLabel = "SECONDS",
            description = "How long the metadata has no quorum in metadata_outage; default ${DEFAULT-VALUE}.")
    private int outageSeconds = 30;

    @Mixin
    private ScenarioRunner runner = new ScenarioRunner();

    private int failed;
    private int runs;

    private MembershipSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new MembershipSuite())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        for (MembershipChange membershipChange : scenarios) {
            for (int repetition = 0; repetition < repetitions; repetition++) {
                run(membershipChange, firstSeed + repetition);
            }
        }
        return ScenarioRunner.verdict(
                "membership", failed == 0, "runs=" + runs + " failed=" + failed + " seed=" + firstSeed);
    }

    private void run(MembershipChange membershipChange, long seed) throws IOException {
        String name = membershipChange.name().toLowerCase(Locale.ROOT);
        var run = new MembershipScenario(
                membershipChange, seed, Duration.ofSeconds(outageSeconds), new ProgressLog(name));
        ScenarioResult scenarioResult = runner.run("membership-" + name, seed, run);
        SendStatistics sends = scenarioResult.sends();
        runs++;
        failed += scenarioResult.passed() ? 0 : 1;
        System.out.printf(
                Locale.ROOT,
                "RESULT %s %s seed=%d acknowledged=%d failed=%d longest_silence=%.3fs slowest_ack=%.3fs p99=%.3fs%s%n",
                name,
                scenarioResult.passed() ? "PASS" : "FAIL",
                seed,
                sends.acknowledged(),
                sends.unacknowledged(),
                sends.longestSilence().toMillis() / 1e3,
                sends.slowest().toMillis() / 1e3,
                sends.p99().toMillis() / 1e3,
                scenarioResult.cause().lines().findFirst().orElse(""));
    }
}
