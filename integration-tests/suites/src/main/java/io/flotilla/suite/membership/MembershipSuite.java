package io.flotilla.suite.membership;

import io.flotilla.chaos.history.SendStatistics;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.suite.scenario.ProgressLog;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "membership",
        description = "Adds and decommissions brokers, wipes disks and restarts all brokers while clients"
                + " write, then checks the clients' history and the replicas' files.")
@Listing(duration = "14 min", needs = "2 cores, 4 GiB")
public final class MembershipSuite extends Suite {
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
    private long firstSeed = randomSeed();

    @Option(
            names = "--outage",
            paramLabel = "SECONDS",
            description = "How long the metadata has no quorum in metadata_outage; default ${DEFAULT-VALUE}.")
    private int outageSeconds = 30;

    @Mixin
    private ScenarioRunner runner;

    private int failed;
    private int runs;

    @Override
    protected Verdict run() throws IOException {
        for (MembershipChange membershipChange : scenarios) {
            for (int repetition = 0; repetition < repetitions; repetition++) {
                run(membershipChange, firstSeed + repetition);
            }
        }
        return Verdict.of(failed == 0, "runs=" + runs + " failed=" + failed + " seed=" + firstSeed);
    }

    private void run(MembershipChange membershipChange, long seed) throws IOException {
        String name = membershipChange.name().toLowerCase(Locale.ROOT);
        var run = new MembershipScenario(
                membershipChange, seed, Duration.ofSeconds(outageSeconds), new ProgressLog(name));
        ScenarioResult result = runner.run("membership-" + name, seed, run);
        SendStatistics sends = result.sends();
        runs++;
        failed += result.passed() ? 0 : 1;
        System.out.printf(
                Locale.ROOT,
                "RESULT %s %s seed=%d acknowledged=%d failed=%d longest_silence=%.3fs slowest_ack=%.3fs p99=%.3fs%s%n",
                name,
                result.passed() ? "PASS" : "FAIL",
                seed,
                sends.acknowledged(),
                sends.unacknowledged(),
                sends.longestSilence().toMillis() / 1e3,
                sends.slowest().toMillis() / 1e3,
                sends.p99().toMillis() / 1e3,
                result.cause().lines().findFirst().orElse(""));
    }
}
