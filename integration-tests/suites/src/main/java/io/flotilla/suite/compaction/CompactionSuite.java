package io.flotilla.suite.compaction;

import io.flotilla.benchmarks.Environment;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.suite.kafka.KafkaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run compaction}. */
@Command(
        name = "run compaction",
        mixinStandardHelpOptions = true,
        description = "Tests compaction while replicas are added, lag behind and are damaged, then compares"
                + " its cost with Kafka's log cleaner.")
public final class CompactionSuite implements Callable<Integer> {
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
    private long seed = new SplittableRandom().nextInt(1_000_000);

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

    private CompactionSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new CompactionSuite())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        Path directory = Files.createTempDirectory("flotilla-compaction-");
        try {
            if (parts.contains(Part.REPLICAS)) {
                ReplicaScenario.run(directory.resolve("replicas"), seed);
            }
            if (parts.contains(Part.RACE)) {
                race(directory);
            }
        } catch (IOException | RuntimeException failure) {
            failure.printStackTrace(System.out);
            System.out.println("VERDICT compaction FAIL seed=" + seed + " logs=" + directory);
            return 1;
        }
        DirectoryTree.delete(directory);
        System.out.println("VERDICT compaction PASS seed=" + seed);
        return 0;
    }

    private void race(Path directory) throws IOException {
        Map<String, String> settings = Map.of("log.cleaner.backoff.ms", "100");
        System.out.println(Environment.line() + "\n" + CompactionBenchmark.HEAD);
        try (ProcessCluster flotilla =
                ProcessCluster.start(new ClusterSettings(1, directory, HEAP_MIB, settings, true))) {
            System.out.println(
                    new CompactionBenchmark(flotilla, flotilla.dataDirectory(1).resolve("partitions"))
                            .run("Flotilla", records, keys));
        }
        try (KafkaCluster kafka = KafkaCluster.start(new KafkaCluster.Settings(1, directory, HEAP_MIB, settings))) {
            System.out.println(new CompactionBenchmark(kafka, directory.resolve("kafka-1/data/keys-0"))
                    .run("Kafka", records, keys));
        }
    }
}
