package io.flotilla.suite.security;

import io.flotilla.cluster.DirectoryTree;
import io.flotilla.suite.security.SecuredCluster.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run security}. */
@Command(
        name = "run security",
        mixinStandardHelpOptions = true,
        description = "Tests TLS, authentication, ACLs and quotas on real brokers, and searches their files"
                + " and output for leaked secrets.")
public final class SecuritySuite implements Callable<Integer> {
    /** The parts of the suite, in the order in which they run. */
    enum Part {
        ROLL,
        CLIENTS,
        QUOTA,
        CROWD,
        SPEED
    }

    @Option(
            names = "--parts",
            split = ",",
            paramLabel = "PART",
            description = "Parts to run; default ${DEFAULT-VALUE}.")
    private Set<Part> parts = EnumSet.allOf(Part.class);

    @Option(
            names = "--crowd",
            paramLabel = "N",
            description = "Number of clients in the part CROWD; default ${DEFAULT-VALUE}.")
    private int crowd = 1_000;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Length of each write in the part SPEED; default ${DEFAULT-VALUE}.")
    private int seconds = 3;

    @Option(
            names = "--scripts",
            paramLabel = "FOLDER",
            description = "Directory with the client programs for the part CLIENTS.")
    private Path scripts = Path.of("deploy/test/kafka");

    @Option(
            names = "--tls-provider",
            paramLabel = "NAME",
            description = "The brokers' tls.provider; default ${DEFAULT-VALUE}.")
    private String tlsProvider = "jdk";

    private SecuritySuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SecuritySuite())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        Path directory = Files.createTempDirectory("flotilla-security-");
        StringBuilder figures = new StringBuilder();
        List<String> failed = new ArrayList<>();
        for (Part part : EnumSet.copyOf(parts)) {
            String name = part.name().toLowerCase(Locale.ROOT);
            System.out.println("== " + name);
            Instant began = Instant.now();
            try {
                figures.append(' ').append(run(part, directory.resolve(name)));
                DirectoryTree.delete(directory.resolve(name));
            } catch (IOException | RuntimeException failure) {
                failure.printStackTrace(System.out);
                failed.add(name);
            }
            System.out.println(
                    name + " took " + Duration.between(began, Instant.now()).toSeconds() + " s");
        }
        if (!failed.isEmpty()) {
            System.out.println(
                    "VERDICT security FAIL failed=" + String.join(",", failed) + figures + " logs=" + directory);
            return 1;
        }
        DirectoryTree.delete(directory);
        System.out.println("VERDICT security PASS" + figures);
        return 0;
    }

    /**
     * Runs a part and returns its results. Two parts use a single broker: quotas are enforced per broker, and all
     * clients must reconnect to the same one.
     */
    private String run(Part part, Path directory) throws IOException {
        int brokers = part == Part.QUOTA || part == Part.CROWD ? 1 : 3;
        try (SecuredCluster securedCluster =
                SecuredCluster.start(directory, brokers, part == Part.ROLL ? Mode.OFF : Mode.REQUIRED, tlsProvider)) {
            return switch (part) {
                case ROLL -> new RollingSecurityChange(securedCluster).run();
                case CLIENTS -> new KafkaClientChecks(securedCluster, scripts).run();
                case QUOTA -> ThroughputChecks.underQuota(securedCluster);
                case CROWD -> new ReconnectStorm(securedCluster).run(crowd);
                case SPEED -> {
                    try (SecuredCluster open =
                                    SecuredCluster.start(directory.resolve("open"), brokers, Mode.OFF, tlsProvider);
                            KafkaWithTls kafka = KafkaWithTls.start(directory.resolve("kafka"), securedCluster)) {
                        yield ThroughputChecks.compared(open, securedCluster, kafka, Duration.ofSeconds(seconds));
                    }
                }
            };
        }
    }
}
