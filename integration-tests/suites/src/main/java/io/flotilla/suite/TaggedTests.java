package io.flotilla.suite;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.suite.checkout.Checkout;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/**
 * The suites that run the JUnit tests with a tag. Finding no test indicates a mistake in the build, and fails.
 *
 * <p>Maven stops at the phase {@code test}, so it does not rewrite the jars on which this JVM runs.
 */
@Command(footer = "Further arguments go to Maven, such as -pl MODULE -am or -Dtest=CLASS.")
abstract class TaggedTests extends Suite {
    private static final Pattern CLASS_RESULT = Pattern.compile("Tests run:.* -- in ");

    @Unmatched
    private List<String> mavenArguments = new ArrayList<>();

    final Verdict runTests(String tag, String... options) throws IOException {
        List<String> maven = new ArrayList<>(List.of("mvn", "-B", "test", "-Dgroups=" + tag, "-Dtests.excluded="));
        maven.addAll(List.of(options));
        maven.addAll(mavenArguments);
        Path log = Files.createDirectories(Checkout.resolve("target")).resolve(name() + ".log");
        boolean succeeded;
        try (PrintWriter writer = new PrintWriter(Files.newBufferedWriter(log), true)) {
            succeeded = Checkout.run(maven, writer::println);
        }
        try (Stream<String> lines = Files.lines(log)) {
            long classes = lines.filter(CLASS_RESULT.asPredicate()).count();
            boolean passed = succeeded && classes > 0;
            return Verdict.of(passed, "classes=" + classes + (passed ? "" : ", see " + log));
        }
    }

    @Command(name = "long-tests", description = "Runs the JUnit tests that mvn verify skips because they are slow.")
    @Listing(duration = "20 min", needs = "root, 4 GiB")
    static final class LongTests extends TaggedTests {
        @Override
        protected Verdict run() throws IOException {
            return runTests("long");
        }
    }

    @Command(name = "fault-tests", description = "Tests every fault and backend of the chaos harness on real brokers.")
    @Listing(duration = "10 min", needs = "root, 4 GiB")
    static final class FaultTests extends TaggedTests {
        @Override
        protected Verdict run() throws IOException {
            return runTests("faults");
        }
    }

    @Command(
            name = "console",
            description = "Drives the web console in Chromium, and breaks clusters for it and the doctor to diagnose."
                    + " Needs chromium, chromedriver and curl; the full disk is skipped without root."
                    + " -Dconsole.data=DIRECTORY names files to export and import.")
    @Listing(duration = "4 min", needs = "2 cores, 4 GiB")
    static final class ConsoleTests extends TaggedTests {
        private static final String PARALLEL = "-Djunit.jupiter.execution.parallel";

        @Override
        protected Verdict run() throws IOException {
            return runTests(
                    "console",
                    "-pl",
                    "integration-tests/scenarios",
                    "-am",
                    "-Dsurefire.failIfNoSpecifiedTests=false",
                    PARALLEL + ".enabled=true",
                    PARALLEL + ".config.strategy=fixed",
                    PARALLEL + ".config.fixed.parallelism=4",
                    PARALLEL + ".config.fixed.max-pool-size=4");
        }
    }
}
