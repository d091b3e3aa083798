package io.flotilla.suite.compare;

import io.flotilla.benchmarks.Environment;
import io.flotilla.benchmarks.ResultTable;
import io.flotilla.cli.output.Json;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.runner.WorkDirectory;
import io.flotilla.suite.checkout.JvmFlags;
import io.flotilla.suite.kafka.KafkaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "compare",
        description = "Benchmarks Flotilla and Apache Kafka alternately, with three brokers each, using"
                + " Kafka's own tools.")
@Listing(duration = "90 min", needs = "2 cores, 8 GiB", benchmark = true)
public final class CompareSuite extends Suite {
    private static final int BROKERS = 3;
    private static final String FLOTILLA = "Flotilla";
    private static final String KAFKA = "Kafka";
    private static final int KAFKAS_BATCH_BYTES = 16 << 10;
    private static final int SMALL_RECORD_BYTES = 100;

    /** The SDK needs a shorter warm-up, because most of the brokers' code is compiled by then. */
    private static final int SDK_WARM_UP_DIVISOR = 2;

    /** With so many partitions, one request of a default producer carries dozens of batches. */
    private static final int WIDE_PARTITIONS = 200;

    /** The parts that need no warm-up with full batches. */
    private static final Set<Part> SMALL_REQUESTS = EnumSet.of(Part.SMALL, Part.KEYED, Part.TOPICS);

    /** The parts of the comparison, in the order in which they run. */
    enum Part {
        WRITE,
        TRANSACTIONS,
        COMMITS,
        LATENCY,
        SMALL,
        TOPICS,
        KEYED,
        QUEUES,
        FAILOVER,
        MANY
    }

    @Option(
            names = "--parts",
            split = ",",
            paramLabel = "PART",
            description = "Parts to run; default ${DEFAULT-VALUE}.")
    private Set<Part> parts = EnumSet.allOf(Part.class);

    @Option(
            names = "--batch-kib",
            split = ",",
            paramLabel = "N",
            description = "Batch sizes in KiB; default ${DEFAULT-VALUE}.")
    private List<Integer> batchKibs = List.of(16, 64, 1024);

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "Warm-up time of each cluster, reported in steps of 20 s; default ${DEFAULT-VALUE}.")
    private int warmUpSeconds = 40;

    @Option(
            names = "--many",
            paramLabel = "N",
            description = "Number of partitions in the part MANY; default ${DEFAULT-VALUE}.")
    private int manyPartitions = 500;

    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "A setting for Flotilla's brokers.")
    private Map<String, String> settings = new TreeMap<>();

    @Option(
            names = "--partitions",
            split = ",",
            paramLabel = "N",
            description = "Partition counts of the topics; default ${DEFAULT-VALUE}.")
    private List<Integer> partitionCounts = List.of(1, 16);

    @Option(
            names = "--records",
            paramLabel = "N",
            description = "Number of records in each repetition; default ${DEFAULT-VALUE}.")
    private int records = 200_000;

    @Option(
            names = "--record-bytes",
            paramLabel = "N",
            description = "Size of each record's value in bytes; default ${DEFAULT-VALUE}.")
    private int recordBytes = 1 << 10;

    @Option(
            names = "--repetitions",
            paramLabel = "N",
            description = "Number of repetitions after one for warm-up; default ${DEFAULT-VALUE}.")
    private int repetitions = 3;

    @Option(names = "--defaults-only", description = "Omit the gRPC SDK, and Kafka with each batch synced.")
    private boolean defaultsOnly;

    @Option(names = "--heap", paramLabel = "MIB", description = "Heap size of each broker; default ${DEFAULT-VALUE}.")
    private int heapMib = 1024;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the results to this file.")
    private @Nullable Path json;

    @Mixin
    private final WorkDirectory directory = workDirectory();

    @Override
    protected Verdict run() throws IOException {
        JvmFlags.useProduction();
        String environment = Environment.line();
        System.out.println(environment);
        Path root = directory.path();
        Map<String, String> ours = new TreeMap<>(Map.of("topic.delete.grace.ms", "0"));
        if (parts.contains(Part.MANY)) {
            ours.put("replicas.max", Integer.toString(2 * manyPartitions + 10 * WIDE_PARTITIONS));
        }
        ours.putAll(settings);
        double diskMegabytes = DiskBenchmark.bytesPerSecond(root.resolve("probe")) / 1e6;
        System.out.println("the disk writes " + ResultTable.decimal(diskMegabytes, 0) + " MB/s, which allows "
                + ResultTable.decimal(diskMegabytes / BROKERS, 0) + " MB/s with " + BROKERS + " replicas on it");
        Map<String, String> theirs =
                Map.of("group.initial.rebalance.delay.ms", "0", "log.segment.delete.delay.ms", "1000");
        try (ProcessCluster flotilla = ProcessCluster.start(
                        new ClusterSettings(BROKERS, root.resolve("flotilla"), heapMib, ours, true));
                KafkaCluster kafka =
                        KafkaCluster.start(new KafkaCluster.Settings(BROKERS, root.resolve("kafka"), heapMib, theirs));
                KafkaTools tools = KafkaTools.start(root.resolve("tools.log"))) {
            List<SystemUnderTest> all = List.of(
                    SystemUnderTest.of(FLOTILLA, flotilla),
                    new SystemUnderTest("Flotilla, gRPC", flotilla, Map.of(), Optional.of(flotilla.client())),
                    SystemUnderTest.of(KAFKA, kafka),
                    new SystemUnderTest(
                            "Kafka, each batch synced", kafka, Map.of("flush.messages", "1"), Optional.empty()));
            List<SystemUnderTest> plain =
                    all.stream().filter(SystemUnderTest::isPlain).toList();
            List<SystemUnderTest> systems = defaultsOnly ? plain : all;
            ResultTable resultTable = new ResultTable("System", "Load", "Partitions");
            try {
                AlternatingRuns runs = new AlternatingRuns(resultTable, repetitions);
                LoadBenchmarks loadBenchmarks = new LoadBenchmarks(systems, tools, runs);
                if (!SMALL_REQUESTS.containsAll(parts)) {
                    load(loadBenchmarks);
                }
                loadWithSmallRequests(loadBenchmarks, new SmallProducersBenchmarks(plain, runs, recordBytes));
                if (parts.contains(Part.QUEUES)) {
                    new QueueBenchmarks(plain, resultTable, repetitions).run(Duration.ofSeconds(warmUpSeconds));
                }
                disrupt(plain, resultTable);
            } finally {
                report(environment, systems, resultTable);
            }
            return Verdict.passed(ratios(resultTable));
        }
    }

    private void load(LoadBenchmarks loadBenchmarks) throws IOException {
        int most = Collections.max(partitionCounts);
        loadBenchmarks.warmUp(
                most, new WriteLoad(records, recordBytes, 64 << 10, false), Duration.ofSeconds(warmUpSeconds));
        if (parts.contains(Part.WRITE)) {
            if (!defaultsOnly) {
                loadBenchmarks.warmUpSdk(
                        most,
                        new WriteLoad(records, recordBytes, KAFKAS_BATCH_BYTES, false),
                        Duration.ofSeconds(warmUpSeconds).dividedBy(SDK_WARM_UP_DIVISOR));
            }
            for (int partitions : partitionCounts) {
                for (int kib : batchKibs) {
                    String load = kib << 10 == KAFKAS_BATCH_BYTES ? "write" : "write, batches of " + kib + " KiB";
                    loadBenchmarks.write(
                            load,
                            partitions,
                            new WriteLoad(records, recordBytes, kib << 10, false),
                            kib == batchKibs.get(0));
                }
            }
            loadBenchmarks.write(
                    "write", WIDE_PARTITIONS, new WriteLoad(records, recordBytes, KAFKAS_BATCH_BYTES, false), false);
            loadBenchmarks.write(
                    "write 100 B with lz4",
                    most,
                    new WriteLoad(4 * records, SMALL_RECORD_BYTES, 64 << 10, true),
                    false);
        }
        if (parts.contains(Part.TRANSACTIONS)) {
            for (int partitions : partitionCounts) {
                for (int kib : batchKibs) {
                    loadBenchmarks.transactions(partitions, new WriteLoad(records, recordBytes, kib << 10, false));
                }
            }
        }
        if (parts.contains(Part.COMMITS)) {
            loadBenchmarks.commits(most);
        }
        if (parts.contains(Part.LATENCY)) {
            for (int partitions : partitionCounts) {
                loadBenchmarks.latency(partitions, recordBytes);
            }
        }
    }

    private void loadWithSmallRequests(LoadBenchmarks loadBenchmarks, SmallProducersBenchmarks smallProducers)
            throws IOException {
        if (parts.contains(Part.SMALL)) {
            smallProducers.run(Duration.ofSeconds(warmUpSeconds));
        }
        if (parts.contains(Part.TOPICS)) {
            loadBenchmarks.topicCycles();
        }
        if (parts.contains(Part.KEYED)) {
            loadBenchmarks.keyedWrites(recordBytes);
        }
    }

    private void disrupt(List<SystemUnderTest> systems, ResultTable resultTable) throws IOException {
        for (SystemUnderTest systemUnderTest : systems) {
            DisruptionBenchmarks disruptionBenchmarks = new DisruptionBenchmarks(systemUnderTest, resultTable);
            if (parts.contains(Part.FAILOVER)) {
                disruptionBenchmarks.failover(Collections.max(partitionCounts));
            }
            if (parts.contains(Part.MANY)) {
                disruptionBenchmarks.manyPartitions(manyPartitions);
            }
        }
    }

    private void report(String environment, List<SystemUnderTest> systems, ResultTable resultTable) throws IOException {
        resultTable
                .markdown(systems.stream().map(SystemUnderTest::name).toList(), KAFKA)
                .forEach(System.out::println);
        System.out.println(BROKERS + " brokers and replicas, records of " + recordBytes + " bytes, " + records
                + " in each of " + repetitions + " repetitions of writing; median (min-max) × Kafka's median");
        if (json != null) {
            Files.writeString(
                    json,
                    Json.pretty(
                            Map.of("environment", environment, "figures", resultTable.json(Metric.fields(), KAFKA))));
        }
    }

    /** Returns the ratios of Flotilla's throughput to Kafka's with default client settings. */
    private String ratios(ResultTable resultTable) {
        StringJoiner ratios = new StringJoiner(" ");
        for (int partitions : partitionCounts) {
            for (String load : List.of("write", "read")) {
                resultTable
                        .ratio(List.of(FLOTILLA, load, partitions), Metric.THROUGHPUT.label(), KAFKA)
                        .ifPresent(ratio -> ratios.add(load + "_" + partitions + "=" + ResultTable.decimal(ratio, 2)));
            }
        }
        return ratios.toString();
    }
}
