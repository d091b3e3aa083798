package io.flotilla.simulation.year;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.simulation.storage.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Entry point of {@code integration-tests/run year}. */
@Command(
        name = "run year",
        mixinStandardHelpOptions = true,
        description = "Runs a broker's partitions and metadata for a year of simulated time. Nothing may expire early"
                + " or late, reads must equal a model, and sizes must level off.")
public final class YearSuite implements Callable<Integer> {
    private static final int DAYS_MAX = 3_650;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Option(names = "--days", paramLabel = "N", description = "Days of uptime, from 1 to 3650; default 365.")
    private int days = 365;

    @Option(names = "--seed", paramLabel = "S", description = "Seed of the run; random by default.")
    private long seed = new SplittableRandom().nextInt(1_000_000);

    private YearSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new YearSuite()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        if (days < 1 || days > DAYS_MAX) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--days " + days + " is out of range; use 1 to " + DAYS_MAX);
        }
        System.out.println("simulating " + days + " days with seed " + seed);
        long startNanos = System.nanoTime();
        Path directory = Files.createTempDirectory("flotilla-year");
        try {
            YearSimulation.Result result = YearSimulation.run(seed, days, directory, System.out::println);
            System.out.println("VERDICT year PASS days=" + days + " seed=" + seed + " records=" + result.records()
                    + " compactions=" + result.compactions() + " purged_topics=" + result.purgedTopics()
                    + " expired_groups=" + result.expiredGroups() + " restarts=" + result.restarts() + " outage_days="
                    + result.outages().toDays() + " sizes=" + result.sizesChecked() + " seconds="
                    + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds());
            return 0;
        } catch (Violation violation) {
            if (!(violation.getCause() instanceof Violation)) {
                violation.printStackTrace(System.out);
            }
            System.out.println("VERDICT year FAIL days=" + days + " " + violation.getMessage());
            return 1;
        } finally {
            DurableFiles.deleteDirectory(directory);
        }
    }
}
