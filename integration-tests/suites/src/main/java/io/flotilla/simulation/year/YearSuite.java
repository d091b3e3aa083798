package io.flotilla.simulation.year;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.simulation.storage.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "year",
        description = "Runs a broker's partitions and metadata for a year of simulated time. Nothing may expire early"
                + " or late, reads must equal a model, and sizes must level off.")
@Listing(duration = "10 min", needs = "1 core, 2 GiB")
public final class YearSuite extends Suite {
    private static final int DAYS_MAX = 3_650;

    @Option(names = "--days", paramLabel = "N", description = "Days of uptime, from 1 to 3650; default 365.")
    private int days = 365;

    @Option(names = "--seed", paramLabel = "S", description = "Seed of the run; random by default.")
    private long seed = randomSeed();

    @Override
    protected Verdict run() throws IOException {
        requireOption(days >= 1 && days <= DAYS_MAX, "--days " + days + " is out of range; use 1 to " + DAYS_MAX);
        System.out.println("simulating " + days + " days with seed " + seed);
        Path directory = Files.createTempDirectory("flotilla-year");
        try {
            YearSimulation.Result result = YearSimulation.run(seed, days, directory, System.out::println);
            return Verdict.passed("days=" + days + " seed=" + seed + " records=" + result.records()
                    + " compactions=" + result.compactions() + " purged_topics=" + result.purgedTopics()
                    + " expired_groups=" + result.expiredGroups() + " restarts=" + result.restarts() + " outage_days="
                    + result.outages().toDays() + " sizes=" + result.sizesChecked() + " seconds="
                    + elapsed().toSeconds());
        } catch (Violation violation) {
            if (!(violation.getCause() instanceof Violation)) {
                violation.printStackTrace(System.out);
            }
            return Verdict.failed("days=" + days + " " + violation.getMessage());
        } finally {
            DurableFiles.deleteDirectory(directory);
        }
    }
}
