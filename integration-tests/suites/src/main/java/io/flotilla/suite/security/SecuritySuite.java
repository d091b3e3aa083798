package io.flotilla.suite.security;

import io.flotilla.cluster.DirectoryTree;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.runner.WorkDirectory;
import io.flotilla.suite.checkout.Checkout;
import io.flotilla.suite.checkout.JvmFlags;
import io.flotilla.suite.security.SecuredCluster.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "security",
        description = "Tests TLS, authentication, ACLs and quotas on real brokers, and searches their files"
                + " and output for leaked secrets. The part roll needs openssl, and the part clients has the"
                + " requirements of kafka-clients.")
@Listing(duration = "15 min", needs = "2 cores, 9 GiB")
public final class SecuritySuite extends Suite {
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
            paramLabel = "DIR",
            description = "Directory with the client programs for the part CLIENTS.")
    private Path scripts = Checkout.resolve("deploy/test/kafka");

    @Option(
            names = "--tls-provider",
            paramLabel = "NAME",
            description = "The brokers' tls.provider; default ${DEFAULT-VALUE}.")
    private String tlsProvider = "jdk";

    @Mixin
    private final WorkDirectory directory = workDirectory();

    @Override
    protected Verdict run() throws IOException {
        JvmFlags.useProduction();
        StringBuilder figures = new StringBuilder();
        List<String> failed = new ArrayList<>();
        for (Part part : EnumSet.copyOf(parts)) {
            String name = part.name().toLowerCase(Locale.ROOT);
            System.out.println("== " + name);
            Instant began = Instant.now();
            try {
                figures.append(' ').append(run(part, directory.path().resolve(name)));
                DirectoryTree.delete(directory.path().resolve(name));
            } catch (IOException | RuntimeException failure) {
                failure.printStackTrace(System.out);
                failed.add(name);
            }
            System.out.println(
                    name + " took " + Duration.between(began, Instant.now()).toSeconds() + " s");
        }
        return Verdict.of(failed.isEmpty(), (failed.isEmpty() ? "" : "failed=" + String.join(",", failed)) + figures);
    }

    /**
     * Runs a part and returns its results. Two parts use a single broker: quotas are enforced per broker, and all
     * clients must reconnect to the same one.
     */
    private String run(Part part, Path root) throws IOException {
        int brokers = part == Part.QUOTA || part == Part.CROWD ? 1 : 3;
        try (SecuredCluster securedCluster =
                SecuredCluster.start(root, brokers, part == Part.ROLL ? Mode.OFF : Mode.REQUIRED, tlsProvider)) {
            return switch (part) {
                case ROLL -> new RollingSecurityChange(securedCluster).run();
                case CLIENTS -> new KafkaClientChecks(securedCluster, scripts).run();
                case QUOTA -> ThroughputChecks.underQuota(securedCluster);
                case CROWD -> new ReconnectStorm(securedCluster).run(crowd);
                case SPEED -> {
                    try (SecuredCluster open =
                                    SecuredCluster.start(root.resolve("open"), brokers, Mode.OFF, tlsProvider);
                            KafkaWithTls kafka = KafkaWithTls.start(root.resolve("kafka"), securedCluster)) {
                        yield ThroughputChecks.compared(open, securedCluster, kafka, Duration.ofSeconds(seconds));
                    }
                }
            };
        }
    }
}
