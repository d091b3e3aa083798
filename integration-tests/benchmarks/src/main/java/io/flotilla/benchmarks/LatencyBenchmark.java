package io.flotilla.benchmarks;

import io.flotilla.client.ProducerSettings;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.runner.WorkDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Implements {@code flotilla bench latency} and {@code integration-tests/run latency}: the time from send to
 * acknowledgement.
 */
@Command(
        name = "latency",
        description = "Measures the acknowledgement latency of single records: first one at a time, then at a"
                + " fixed rate, where latency counts from the time a record was due.")
@Listing(duration = "2 min", needs = "2 cores, 4 GiB", benchmark = true)
public final class LatencyBenchmark extends Suite {
    private static final List<Integer> PARTITION_COUNTS = List.of(1, 16);

    @Option(names = "--record-bytes", description = "Size of each record's value in bytes; default ${DEFAULT-VALUE}.")
    private int recordBytes = 1 << 10;

    @Option(names = "--rate", description = "Records per second in the fixed-rate test; default ${DEFAULT-VALUE}.")
    private int rate = 2_000;

    @Mixin
    private final Repetitions repetitions = new Repetitions(15, 10, 1);

    @Mixin
    private ClusterOptions choice;

    @Mixin
    private final WorkDirectory directory = workDirectory();

    @Override
    protected Verdict run() throws IOException {
        if (rate < 1) {
            throw new IllegalArgumentException("--rate " + rate + " sends nothing; give 1 or more");
        }
        System.out.println(choice.environment());
        ResultTable resultTable = new ResultTable("LOAD", "PARTITIONS");
        ProducerSettings settings = ProducerSettings.DEFAULT.withLinger(Duration.ZERO);
        try (MeasuredCluster cluster = choice.open(directory)) {
            for (int count : PARTITION_COUNTS) {
                try (var load = new ProducerLoad(cluster, count, settings, recordBytes)) {
                    repetitions.measure(
                            resultTable.row("one at a time", count), (time, row) -> add(load.oneAtATime(time), row));
                    repetitions.measure(
                            resultTable.row(rate + "/s", count), (time, row) -> add(load.atRate(rate, time), row));
                }
            }
        }
        resultTable.lines().forEach(System.out::println);
        System.out.println("records of " + recordBytes + " bytes, " + MeasuredCluster.REPLICAS
                + " replicas, fsync on a majority before each acknowledgement; " + repetitions.withoutRanges());
        return Verdict.passed("");
    }

    private static void add(Latencies latencies, ResultTable.Row row) {
        row.add("RECORDS", 0, (double) latencies.count());
        latencies.addTo(row, 2);
        row.add("P99.9 MS", 2, latencies.millis(99.9)).add("MAX MS", 2, latencies.millis(100));
    }
}
