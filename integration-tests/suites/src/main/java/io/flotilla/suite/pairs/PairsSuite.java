package io.flotilla.suite.pairs;

import io.flotilla.chaos.backend.disk.LoopDisk;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Entry point of {@code integration-tests/run pairs}. */
@Command(
        name = "run pairs",
        mixinStandardHelpOptions = true,
        description =
                "Cuts the power, kills brokers or fills their disks at seeded delays after an election, a purge of the"
                        + " Raft log, a segment roll, a compaction and a change of voters. Every partition must serve again without"
                        + " an operator. Needs root, Perl and e2fsprogs or xfsprogs, to make and mount the disks.")
public final class PairsSuite implements Callable<Integer> {
    private static final String NAME = "pairs";
    private static final int DELAY_SECONDS_MAX = 600;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description =
                    "Seed of the first trial's delays, victims and traffic; each further trial adds 1. Random by default.")
    private long seed = new SplittableRandom().nextInt(1_000_000);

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

    @Spec
    private CommandSpec command;

    private PairsSuite() {}

    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return new CommandLine(new PairsSuite()).setCaseInsensitiveEnumValuesAllowed(true);
    }

    @Override
    public Integer call() throws IOException {
        require(trials >= 1, "--trials is " + trials + "; give 1 or more");
        require(
                delaySecondsMax >= 0 && delaySecondsMax <= DELAY_SECONDS_MAX,
                "--delay-max is " + delaySecondsMax + "; give 0 to " + DELAY_SECONDS_MAX + " seconds");
        require(!faults.isEmpty() && !events.isEmpty(), "--faults or --events is empty; name at least one of each");
        Path probe = Files.createTempDirectory(Files.createDirectories(runner.parent()), "flotilla-probe-");
        Optional<String> obstacle = LoopDisk.unsupportedReason(fileSystem, probe);
        DirectoryTree.delete(probe);
        if (obstacle.isPresent()) {
            System.out.println("VERDICT " + NAME + " SKIPPED " + obstacle.get());
            return 0;
        }
        return runTrials();
    }

    private void require(boolean valid, String problem) {
        if (!valid) {
            throw new ParameterException(command.commandLine(), problem);
        }
    }

    private int runTrials() throws IOException {
        long startNanos = System.nanoTime();
        long trialSeed = seed;
        long acknowledged = 0;
        List<String> failures = new ArrayList<>();
        for (int trial = 0; trial < trials; trial++) {
            for (PairFault fault : faults) {
                List<Schedule.Step> steps = Schedule.draw(trialSeed, events, Duration.ofSeconds(delaySecondsMax));
                ScenarioResult scenarioResult = runner.run(
                        NAME + "-" + fault, trialSeed, new PairsScenario(fault, steps, fileSystem, trialSeed));
                acknowledged += scenarioResult.sends().acknowledged();
                if (!scenarioResult.passed()) {
                    failures.add(" first_failure=" + fault + " first_failure_seed=" + trialSeed + " cause="
                            + scenarioResult.problems().get(0));
                }
                trialSeed++;
            }
        }
        return ScenarioRunner.verdict(
                NAME,
                failures.isEmpty(),
                "seed=" + seed + " trials=" + (trialSeed - seed) + " failed=" + failures.size() + " acknowledged="
                        + acknowledged
                        + " seconds="
                        + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds()
                        + failures.stream().findFirst().orElse(""));
    }
}
