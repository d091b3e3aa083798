package io.flotilla.suite.mirror;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.runner.WorkDirectory;
import io.flotilla.suite.kafka.KafkaCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "mirror",
        description =
                "Mirrors a Kafka cluster while the mirror and the brokers of both sides are killed, moves applications as the manual"
                        + " says, fails over to a standby cluster, and measures the mirror beside MirrorMaker 2.")
@Listing(duration = "35 min", needs = "2 cores, 12 GiB")
public final class MirrorSuite extends Suite {
    enum Part {
        FAULTS,
        CASES,
        LOGIN,
        MOVE,
        STANDBY,
        SPEED,
        MANY
    }

    @Option(
            names = "--parts",
            split = ",",
            paramLabel = "NAME",
            description = "Parts to run; default ${DEFAULT-VALUE}.")
    private Set<Part> parts = EnumSet.allOf(Part.class);

    @Option(names = "--seeds", description = "Runs of the part faults; default ${DEFAULT-VALUE}.")
    private int seeds = 10;

    @Option(names = "--seed", description = "The first seed; default random.")
    private long firstSeed = randomSeed();

    @Option(
            names = "--seconds",
            description = "The load of each seed, and of the measurement of the lag; default ${DEFAULT-VALUE}.")
    private int seconds = 60;

    @Option(
            names = "--applications",
            split = ",",
            paramLabel = "NAME",
            description = "What moves beside a group; default ${DEFAULT-VALUE}.")
    private Set<Application> applications = EnumSet.allOf(Application.class);

    @Mixin
    private final WorkDirectory directory = workDirectory();

    @Override
    protected Verdict run() throws IOException {
        requireOption(seeds > 0 && seconds > 0, "--seeds and --seconds must be 1 or more");
        List<Part> failed = new ArrayList<>();
        for (Part part : parts) {
            System.out.println("== " + part);
            try {
                run(part, directory.newDirectory(part.name().toLowerCase(Locale.ROOT)));
            } catch (IOException | RuntimeException failure) {
                failure.printStackTrace(System.out);
                failed.add(part);
            }
        }
        return failed.isEmpty()
                ? Verdict.passed("parts=" + parts + " seed=" + firstSeed)
                : Verdict.failed("failed=" + failed + " seed=" + firstSeed);
    }

    private void run(Part part, Path partDirectory) throws IOException {
        Duration load = Duration.ofSeconds(seconds);
        switch (part) {
            case STANDBY -> StandbyScenario.run(partDirectory);
            case LOGIN -> LoginScenario.run(partDirectory);
            default -> {
                boolean measures = part == Part.SPEED || part == Part.MANY;
                try (KafkaCluster kafka = MirrorHarness.startKafka(partDirectory, 3, Map.of());
                        MirrorHarness harness = MirrorHarness.start(kafka, partDirectory, 3, measures ? 1_024 : 512)) {
                    switch (part) {
                        case FAULTS -> {
                            for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
                                new FaultRun(harness, seed).run(load);
                            }
                        }
                        case CASES -> new SourceCases(harness, kafka).run();
                        case MOVE -> new MoveScenario(harness, applications).run();
                        case SPEED -> new MirrorBenchmarks(harness).compare(load);
                        default -> new MirrorBenchmarks(harness).manyPartitions();
                    }
                }
            }
        }
    }
}
