package io.flotilla.benchmarks;

import io.flotilla.client.ProducerSettings;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.runner.WorkDirectory;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Implements {@code flotilla bench throughput} and {@code integration-tests/run throughput}: one producer at full
 * speed.
 */
@Command(
        name = "throughput",
        description = "Measures the acknowledged records per second of one producer, without compression.")
@Listing(duration = "2 min", needs = "2 cores, 4 GiB", benchmark = true)
public final class ThroughputBenchmark extends Suite {
    private static final List<Integer> PARTITION_COUNTS = List.of(1, 16);
    private static final List<Integer> BATCH_KIB = List.of(64, 1024);

    @Option(names = "--record-bytes", description = "Size of each record's value in bytes; default ${DEFAULT-VALUE}.")
    private int recordBytes = 1 << 10;

    @Mixin
    private final Repetitions repetitions = new Repetitions(15, 5, 3);

    @Mixin
    private ClusterOptions choice;

    @Mixin
    private final WorkDirectory directory = workDirectory();

    @Override
    protected Verdict run() throws IOException {
        System.out.println(choice.environment());
        ResultTable resultTable = new ResultTable("PARTITIONS", "BATCH");
        try (MeasuredCluster cluster = choice.open(directory)) {
            for (int partitions : PARTITION_COUNTS) {
                for (int kib : BATCH_KIB) {
                    measure(cluster, partitions, kib << 10, resultTable.row(partitions, kib + " KiB"));
                }
            }
        }
        resultTable.lines().forEach(System.out::println);
        System.out.println("records of " + recordBytes + " bytes, " + MeasuredCluster.REPLICAS
                + " replicas, fsync on a majority before each acknowledgement; " + repetitions.withRanges());
        return Verdict.passed("");
    }

    private void measure(MeasuredCluster cluster, int partitions, int batchBytes, ResultTable.Row into)
            throws IOException {
        ProducerSettings settings = ProducerSettings.DEFAULT.withBatchBytes(batchBytes);
        try (var load = new ProducerLoad(cluster, partitions, settings, recordBytes)) {
            repetitions.measure(into, (time, row) -> {
                ProducerLoad.Acknowledged sent = load.atFullSpeed(time);
                row.addRanged("RECORDS/S", 0, sent.records() / sent.seconds());
                row.addRanged("MB/S", 1, sent.megabytes() / sent.seconds());
            });
            load.flush();
        }
    }
}
