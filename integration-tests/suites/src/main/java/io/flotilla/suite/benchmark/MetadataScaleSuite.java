package io.flotilla.suite.benchmark;

import io.flotilla.benchmarks.BenchmarkRunner;
import io.flotilla.benchmarks.ResultTable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Entry point of {@code integration-tests/run metadata-scale}. Runs a {@link MetadataWorkload} at a tenth of the size and
 * at the full size, which shows the steps whose cost grows with the cluster.
 */
@Command(
        name = "run metadata-scale",
        mixinStandardHelpOptions = true,
        description = "Measures the metadata's rules and the controller's plans for a large, simulated cluster.")
public final class MetadataScaleSuite implements Callable<Integer> {
    private static final int SMALLER_BY = 10;

    @Option(names = "--brokers", description = "Default ${DEFAULT-VALUE}.")
    private int brokers = 100;

    @Option(names = "--topics", description = "Default ${DEFAULT-VALUE}.")
    private int topics = 20_000;

    @Option(names = "--partitions", description = "Of each topic; default ${DEFAULT-VALUE}.")
    private int partitions = 10;

    @Option(names = "--groups", description = "Default ${DEFAULT-VALUE}.")
    private int groups = 100_000;

    @Mixin
    private BenchmarkRunner benchmarkRunner;

    private MetadataScaleSuite() {}

    public static void main(String[] arguments) {
        BenchmarkRunner.launch(new MetadataScaleSuite(), arguments);
    }

    @Override
    public Integer call() throws IOException {
        return benchmarkRunner.run(context -> measure());
    }

    private String measure() throws IOException {
        run(SMALLER_BY, new ResultTable("WARM-UP"));
        ResultTable table = new ResultTable("MEASURE");
        for (int divisor : List.of(SMALLER_BY, 1)) {
            run(divisor, table);
        }
        table.lines().forEach(System.out::println);
        return "brokers=" + brokers + " partitions=" + topics * partitions + " groups=" + groups;
    }

    private void run(int divisor, ResultTable table) throws IOException {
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
