package io.flotilla.suite.sdk;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import java.io.IOException;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "sdk",
        description = "Starts and stops embedded clusters as a user's tests would. Measures the start time,"
                + " and checks that no thread, open file, listening port or directory is leaked.")
@Listing(duration = "5 min", needs = "2 cores, 3 GiB")
public final class SdkSuite extends Suite {
    /** The target for the median start time on two processors. */
    private static final long MEDIAN_MILLIS_MAX = 3_000;

    @Option(
            names = "--starts",
            paramLabel = "N",
            description = "Number of starts after three for warm-up; default 100.")
    private int starts = 100;

    @Option(
            names = "--brokers",
            paramLabel = "N",
            description = "Number of brokers in each cluster, 1 to 9; default 3.")
    private int brokers = 3;

    @Option(
            names = "--no-limit",
            description = "Measure the median start time without enforcing its limit, for a busy machine.")
    private boolean noLimit = false;

    @Override
    protected Verdict run() throws IOException, InterruptedException {
        EmbeddedStartBenchmark.Result result = new EmbeddedStartBenchmark(brokers, starts).run();
        result.leaks().forEach(leak -> System.out.println("  leaked: " + leak));
        boolean slow = !noLimit && result.medianMillis() > MEDIAN_MILLIS_MAX;
        if (slow) {
            System.out.println("  the median start took more than " + MEDIAN_MILLIS_MAX + " ms");
        }
        boolean passed = result.leaks().isEmpty() && !slow;
        return Verdict.of(
                passed,
                String.format(
                        Locale.ROOT,
                        "brokers=%d starts=%d firstMillis=%d medianMillis=%d maxMillis=%d threads=%d/%d files=%d/%d"
                                + " ports=%d/%d folders=%d leaks=%d",
                        brokers,
                        starts,
                        result.firstMillis(),
                        result.medianMillis(),
                        result.maxMillis(),
                        result.before().threadCount(),
                        result.after().threadCount(),
                        result.before().fileCount(),
                        result.after().fileCount(),
                        result.before().listeningPorts(), // one port reserves this process's block of ports
                        result.after().listeningPorts(),
                        result.after().directories(),
                        result.leaks().size()));
    }
}
