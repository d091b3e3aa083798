package io.flotilla.suite.replication;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.suite.replication.ReplicationScenario.Disruption;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "replication",
        description = "Injects five kinds of fault into a cluster of three broker processes while clients"
                + " write, then checks the clients' history and the replicas' files.")
@Listing(duration = "4 min a seed", needs = "2 cores, 3 GiB")
public final class ReplicationSuite extends Suite {
    @Option(names = "--seeds", paramLabel = "N", description = "Number of runs, with consecutive seeds; default 5.")
    private int seeds = 5;

    @Option(names = "--seed", paramLabel = "S", description = "Seed of the first run; random by default.")
    private long firstSeed = randomSeed();

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            description = "Any of ${COMPLETION-CANDIDATES}; default all.")
    private List<Disruption> faults = List.of(Disruption.values());

    @Mixin
    private ScenarioRunner runner;

    @Override
    protected Verdict run() throws IOException {
        int failed = 0;
        long acknowledged = 0;
        Duration longestSilence = Duration.ZERO;
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            ScenarioResult result = runner.run(name(), seed, new ReplicationScenario(seed, faults));
            Duration silence = result.sends().longestSilence();
            Verdict verdict = Verdict.of(
                    result.passed(),
                    "seed=" + seed + " acknowledged=" + result.sends().acknowledged() + " read="
                            + result.read() + " longest_silence=" + ScenarioRunner.seconds(silence)
                            + result.cause());
            if (seeds == 1) {
                return verdict;
            }
            print(verdict);
            failed += result.passed() ? 0 : 1;
            acknowledged += result.sends().acknowledged();
            longestSilence = silence.compareTo(longestSilence) > 0 ? silence : longestSilence;
        }
        return Verdict.of(
                failed == 0,
                "seeds=" + seeds + " failed=" + failed + " acknowledged=" + acknowledged + " longest_silence="
                        + ScenarioRunner.seconds(longestSilence));
    }
}
