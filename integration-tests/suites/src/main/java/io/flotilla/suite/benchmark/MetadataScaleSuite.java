package io.flotilla.suite.benchmark;

import io.flotilla.benchmarks.Environment;
import io.flotilla.benchmarks.ResultTable;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Runs a {@link MetadataWorkload} at a tenth of the size and at the full size, which
 * shows the steps whose cost grows with the cluster.
 */
@Command(
        name = "metadata-scale",
        description = "Measures the metadata's rules and the controller's plans for a large, simulated cluster.")
@Listing(duration = "1 min", needs = "2 cores, 2 GiB", benchmark = true)
public final class MetadataScaleSuite extends Suite {
    private static final int SMALLER_BY = 10;

    @Option(names = "--brokers", description = "Default ${DEFAULT-VALUE}.")
    private int brokers = 100;

    @Option(names = "--topics", description = "Default ${DEFAULT-VALUE}.")
    private int topics = 20_000;

    @Option(names = "--partitions", description = "Of each topic; default ${DEFAULT-VALUE}.")
    private int partitions = 10;

    @Option(names = "--groups", description = "Default ${DEFAULT-VALUE}.")
    private int groups = 100_000;

    @Override
    protected Verdict run() throws IOException {
        System.out.println(Environment.line());
        measure(SMALLER_BY, new ResultTable("WARM-UP"));
        ResultTable table = new ResultTable("MEASURE");
        for (int divisor : List.of(SMALLER_BY, 1)) {
            measure(divisor, table);
        }
        table.lines().forEach(System.out::println);
        return Verdict.passed("brokers=" + brokers + " partitions=" + topics * partitions + " groups=" + groups);
    }

    private void measure(int divisor, ResultTable table) throws IOException {
        int topicCount = Math.max(1, topics / divisor);
        String column = topicCount * partitions + " PARTITIONS";
        new MetadataWorkload(
                        brokers,
                        topicCount,
                        partitions,
                        Math.max(SMALLER_BY, groups / divisor),
                        (measure, value) -> table.row(measure).add(column, 3, value))
                .run();
    }
}
