package io.flotilla.suite.bitrot;

import io.flotilla.chaos.fault.data.Corruption;
import io.flotilla.suite.scenario.ProgressLog;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run bit-rot}. */
@Command(
        name = "run bit-rot",
        mixinStandardHelpOptions = true,
        description = "Damages the files of one of three brokers before each of its starts, at most one file"
                + " per replica, and reports the outcome of each. Passes if no wrong data was served,"
                + " writes continued, and all damage was repaired or harmless.")
public final class BitRotSuite implements Callable<Integer> {
    @Option(
            names = {"--places", "--flips"},
            paramLabel = "N",
            description = "Number of places to damage; default 200. An acceptance run uses 2000.")
    private int places = 200;

    @Option(names = "--seed", paramLabel = "S", description = "Seed for the places and mutations; random by default.")
    private long seed = new SplittableRandom().nextInt(1_000_000);

    @Option(
            names = "--mutations",
            split = ",",
            paramLabel = "KIND",
            description =
                    "Any of flip, truncate, zero, swap and delete, separated by commas; default all, mostly" + " flip.")
    private List<Corruption> mutations = List.of(Corruption.values());

    @Mixin
    private ScenarioRunner runner;

    private BitRotSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BitRotSuite())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        long startNanos = System.nanoTime();
        BitRotScenario run = new BitRotScenario(seed, places, mutations, new ProgressLog("seed " + seed)::print);
        ScenarioResult scenarioResult = runner.run("bit-rot", seed, run);
        OutcomeCounts outcomeCounts = run.outcomes();
        boolean passed = scenarioResult.passed() && outcomeCounts.healthy() == places;
        System.out.println(outcomeCounts);
        return ScenarioRunner.verdict(
                "bit-rot",
                passed,
                "seed=" + seed + " places=" + outcomeCounts.places() + " sound=" + outcomeCounts.healthy()
                        + counts(outcomeCounts)
                        + " violations=" + scenarioResult.problems().size()
                        + " acknowledged=" + scenarioResult.sends().acknowledged()
                        + " ledByVictim=" + run.ledByVictim() + " leftOut=" + run.unhealthyReplicas()
                        + " seconds="
                        + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds()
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
