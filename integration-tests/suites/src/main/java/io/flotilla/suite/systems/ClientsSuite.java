package io.flotilla.suite.systems;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.suite.checkout.Checkout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "kafka-clients",
        description = "Produces and consumes with Kafka clients in five languages, and tests their recovery. Needs"
                + " Debian with the packages of .ci/install, and micromamba.")
@Listing(duration = "5 min", needs = "2 cores, 3 GiB")
public final class ClientsSuite extends Suite {
    private static final String SUMMARY = "kafka-clients: clients=";

    @Option(names = "--write", description = "Update the table of clients in kafka.md instead of comparing it.")
    private boolean write;

    @Parameters(
            paramLabel = "PART",
            description = "Any of starting, round-trips, recovery, compaction, load; default all.")
    private List<String> parts = new ArrayList<>();

    private int clients;

    @Override
    protected Verdict run() throws IOException {
        List<String> script = new ArrayList<>(List.of("deploy/test/kafka-clients"));
        script.addAll(parts);
        if (write) {
            script.add("--write");
        }
        boolean passed = Checkout.run(script, line -> {
            if (line.startsWith(SUMMARY)) {
                clients = Integer.parseInt(line.substring(SUMMARY.length()));
            }
        });
        return Verdict.of(passed, "clients=" + clients);
    }
}
