package io.flotilla.suite.compaction;

import io.flotilla.benchmarks.Environment;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.runner.WorkDirectory;
import io.flotilla.suite.kafka.KafkaCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "compaction",
        description = "Tests compaction while replicas are added, lag behind and are damaged, then compares"
                + " its cost with Kafka's log cleaner.")
@Listing(duration = "3 min", needs = "2 cores, 4 GiB")
public final class CompactionSuite extends Suite {
    private static final int HEAP_MIB = 1024;

    enum Part {
        REPLICAS,
        RACE
    }

    @Option(
            names = "--parts",
            split = ",",
            paramLabel = "PART",
            description = "Parts to run; default ${DEFAULT-VALUE}.")
    private Set<Part> parts = EnumSet.allOf(Part.class);

    @Option(names = "--seed", paramLabel = "S", description = "Seed for the records; random by default.")
    private long seed = randomSeed();

    @Option(
            names = "--records",
            paramLabel = "N",
            description = "Number of records in the part RACE; default ${DEFAULT-VALUE}.")
    private int records = 10_000_000;

    @Option(
            names = "--keys",
            paramLabel = "N",
            description = "Number of keys in the part RACE, at most half the records; default ${DEFAULT-VALUE}.")
    private int keys = 100_000;

    @Mixin
    private final WorkDirectory directory = workDirectory();

    @Override
    protected Verdict run() throws IOException {
        try {
            if (parts.contains(Part.REPLICAS)) {
                ReplicaScenario.run(directory.path().resolve("replicas"), seed);
            }
            if (parts.contains(Part.RACE)) {
                race(directory.path());
            }
        } catch (IOException | RuntimeException failure) {
            failure.printStackTrace(System.out);
            return Verdict.failed("seed=" + seed);
        }
        return Verdict.passed("seed=" + seed);
    }

    private void race(Path root) throws IOException {
        Map<String, String> settings = Map.of("log.cleaner.backoff.ms", "100");
        System.out.println(Environment.line() + "\n" + CompactionBenchmark.HEAD);
        try (ProcessCluster flotilla = ProcessCluster.start(new ClusterSettings(1, root, HEAP_MIB, settings, true))) {
            System.out.println(
                    new CompactionBenchmark(flotilla, flotilla.dataDirectory(1).resolve("partitions"))
                            .run("Flotilla", records, keys));
        }
        try (KafkaCluster kafka = KafkaCluster.start(new KafkaCluster.Settings(1, root, HEAP_MIB, settings))) {
            System.out.println(
                    new CompactionBenchmark(kafka, root.resolve("kafka-1/data/keys-0")).run("Kafka", records, keys));
        }
    }
}
