package io.flotilla.suite.bitrot;

import io.flotilla.chaos.fault.data.Corruption;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.suite.scenario.ProgressLog;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "bit-rot",
        description = "Damages the files of one of three brokers before each of its starts, at most one file"
                + " per replica, and reports the outcome of each. Passes if no wrong data was served,"
                + " writes continued, and all damage was repaired or harmless.")
@Listing(duration = "4 min", needs = "2 cores, 4 GiB")
public final class BitRotSuite extends Suite {
    @Option(
            names = {"--places", "--flips"},
            paramLabel = "N",
            description = "Number of places to damage; default 200. An acceptance run uses 2000.")
    private int places = 200;

    @Option(names = "--seed", paramLabel = "S", description = "Seed for the places and mutations; random by default.")
    private long seed = randomSeed();

    @Option(
            names = "--mutations",
            split = ",",
            paramLabel = "KIND",
            description =
                    "Any of flip, truncate, zero, swap and delete, separated by commas; default all, mostly flip.")
    private List<Corruption> mutations = List.of(Corruption.values());

    @Mixin
    private ScenarioRunner runner;

    @Override
    protected Verdict run() throws IOException {
        BitRotScenario run = new BitRotScenario(seed, places, mutations, new ProgressLog("seed " + seed)::print);
        ScenarioResult result = runner.run(name(), seed, run);
        OutcomeCounts outcomeCounts = run.outcomes();
        boolean passed = result.passed() && outcomeCounts.healthy() == places;
        System.out.println(outcomeCounts);
        return Verdict.of(
                passed,
                "seed=" + seed + " places=" + outcomeCounts.places() + " sound=" + outcomeCounts.healthy()
                        + counts(outcomeCounts)
                        + " violations=" + result.problems().size()
                        + " acknowledged=" + result.sends().acknowledged()
                        + " ledByVictim=" + run.ledByVictim() + " leftOut=" + run.unhealthyReplicas()
                        + " seconds="
                        + elapsed().toSeconds()
                        + (passed || run.directory() == null ? "" : " data=" + run.directory()));
    }

    private static String counts(OutcomeCounts outcomeCounts) {
        StringBuilder counts = new StringBuilder();
        for (DamageOutcome damageOutcome : DamageOutcome.values()) {
            counts.append(' ').append(damageOutcome).append('=').append(outcomeCounts.count(damageOutcome));
        }
        return counts.toString();
    }
}
