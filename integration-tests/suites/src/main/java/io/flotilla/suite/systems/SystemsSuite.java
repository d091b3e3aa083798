package io.flotilla.suite.systems;

import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run kafka-systems}. */
@Command(
        name = "run kafka-systems",
        mixinStandardHelpOptions = true,
        description = "Runs systems of the Kafka ecosystem against Flotilla while each broker is killed in"
                + " turn, and compares their output with their input.")
public final class SystemsSuite implements Callable<Integer> {
    enum Kind {
        STREAMS,
        CONNECT,
        FLINK,
        SPARK,
        HADOOP,
        MIRROR,
        EXACTLY_ONCE
    }

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "Systems to run; default ${DEFAULT-VALUE}.")
    private Set<Kind> systems = EnumSet.allOf(Kind.class);

    @Option(names = "--examples", hidden = true)
    private Path examples = Path.of("client/examples/systems");

    private SystemsSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SystemsSuite())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        Path directory = Files.createTempDirectory("flotilla-systems-");
        List<Kind> failed = new ArrayList<>();
        for (Kind system : systems) {
            try {
                attempt(system, directory.resolve(system.name()));
            } catch (IOException | RuntimeException failure) {
                failure.printStackTrace(System.out);
                failed.add(system);
            }
        }
        if (!failed.isEmpty()) {
            System.out.println("VERDICT kafka-systems FAIL failed=" + failed + " logs=" + directory);
            return 1;
        }
        DirectoryTree.delete(directory);
        System.out.println("VERDICT kafka-systems PASS systems=" + systems);
        return 0;
    }

    private void attempt(Kind system, Path systemDirectory) throws IOException {
        ClusterSettings compactingOften = ClusterSettings.of(3, systemDirectory)
                .withKafka()
                .with("log.roll.ms", "2000")
                .with("log.cleaner.backoff.ms", "1000")
                .with("log.cleaner.min.cleanable.ratio", "0");
        try (ProcessCluster cluster = ProcessCluster.start(compactingOften);
                SystemHarness systemHarness = new SystemHarness(cluster, examples, systemDirectory)) {
            switch (system) {
                case STREAMS -> SystemScenarios.streams(systemHarness);
                case CONNECT -> new ConnectScenario(systemHarness).run();
                case EXACTLY_ONCE -> new ExactlyOnceScenario(systemHarness).run();
                case FLINK -> SystemScenarios.flink(systemHarness);
                case SPARK -> SystemScenarios.spark(systemHarness);
                case HADOOP -> SystemScenarios.hadoop(systemHarness);
                case MIRROR -> SystemScenarios.mirror(systemHarness);
            }
        }
    }
}
