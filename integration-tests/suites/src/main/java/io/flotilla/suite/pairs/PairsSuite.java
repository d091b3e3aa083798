package io.flotilla.suite.pairs;

import io.flotilla.chaos.backend.disk.LoopDisk;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.suite.checkout.JvmFlags;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "pairs",
        description =
                "Cuts the power, kills brokers or fills their disks at seeded delays after an election, a purge of the"
                        + " Raft log, a segment roll, a compaction and a change of voters. Every partition must serve again without"
                        + " an operator. Needs root, Perl and e2fsprogs or xfsprogs, to make and mount the disks.")
@Listing(duration = "8 min", needs = "root, 3 GiB")
public final class PairsSuite extends Suite {
    private static final int DELAY_SECONDS_MAX = 600;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description =
                    "Seed of the first trial's delays, victims and traffic; each further trial adds 1. Random by default.")
    private long seed = randomSeed();

    @Option(names = "--trials", paramLabel = "N", description = "Trials for each fault; default 1.")
    private int trials = 1;

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            description = "Any of ${COMPLETION-CANDIDATES}; default power-all,power-one,kill-all,full-all.")
    private List<PairFault> faults =
            List.of(PairFault.POWER_ALL, PairFault.POWER_ONE, PairFault.KILL_ALL, PairFault.FULL_ALL);

    @Option(
            names = "--events",
            paramLabel = "EVENT",
            split = ",",
            description = "Any of ${COMPLETION-CANDIDATES}; default all.")
    private Set<PairEvent> events = EnumSet.allOf(PairEvent.class);

    @Option(
            names = "--delay-max",
            paramLabel = "SECONDS",
            description = "Longest delay from an event to the fault; default 60.")
    private int delaySecondsMax = 60;

    @Option(names = "--fs", paramLabel = "KIND", description = "File system of the disks: ext4, the default, or xfs.")
    private LoopDisk.Kind fileSystem = LoopDisk.Kind.EXT4;

    @Mixin
    private ScenarioRunner runner;

    @Override
    protected Verdict run() throws IOException {
        requireOption(trials >= 1, "--trials is " + trials + "; give 1 or more");
        requireOption(
                delaySecondsMax >= 0 && delaySecondsMax <= DELAY_SECONDS_MAX,
                "--delay-max is " + delaySecondsMax + "; give 0 to " + DELAY_SECONDS_MAX + " seconds");
        requireOption(
                !faults.isEmpty() && !events.isEmpty(), "--faults or --events is empty; name at least one of each");
        JvmFlags.useQuickStart();
        Optional<String> unsupported = runner.unsupportedReason(fileSystem);
        return unsupported.isPresent() ? Verdict.skipped(unsupported.get()) : runTrials();
    }

    private Verdict runTrials() throws IOException {
        long trialSeed = seed;
        long acknowledged = 0;
        List<String> failures = new ArrayList<>();
        for (int trial = 0; trial < trials; trial++) {
            for (PairFault fault : faults) {
                List<Schedule.Step> steps = Schedule.draw(trialSeed, events, Duration.ofSeconds(delaySecondsMax));
                ScenarioResult result = runner.run(
                        name() + "-" + fault, trialSeed, new PairsScenario(fault, steps, fileSystem, trialSeed));
                acknowledged += result.sends().acknowledged();
                if (!result.passed()) {
                    failures.add(" first_failure=" + fault + " first_failure_seed=" + trialSeed + " cause="
                            + result.problems().get(0));
                }
                trialSeed++;
            }
        }
        return Verdict.of(
                failures.isEmpty(),
                "seed=" + seed + " trials=" + (trialSeed - seed) + " failed=" + failures.size() + " acknowledged="
                        + acknowledged
                        + " seconds="
                        + elapsed().toSeconds()
                        + failures.stream().findFirst().orElse(""));
    }
}
