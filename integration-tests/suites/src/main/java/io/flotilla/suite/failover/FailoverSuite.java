package io.flotilla.suite.failover;

import io.flotilla.benchmarks.Environment;
import io.flotilla.client.ClientSettings;
import io.flotilla.cluster.BrokerNetworks;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.runner.WorkDirectory;
import io.flotilla.suite.checkout.JvmFlags;
import io.flotilla.suite.scenario.ProgressLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "failover",
        description = "Repeatedly kills, pauses, disconnects or drains the broker that leads the most"
                + " partitions, and measures how long each of them acknowledges nothing. Then reads"
                + " everything back. The kind cut needs root and iproute2 for network namespaces, and is"
                + " skipped without them.")
@Listing(duration = "20 s a trial", needs = "2 cores, 4 GiB")
public final class FailoverSuite extends Suite {
    /** Short, so that the result is the cluster's failover time rather than the client's backoff. */
    private static final Duration EAGER_RETRY_MIN = Duration.ofMillis(5);

    private static final Duration EAGER_RETRY_MAX = Duration.ofMillis(25);
    private static final Duration EAGER_LEADER_CHECK = Duration.ofMillis(100);

    @Option(
            names = "--trials",
            paramLabel = "N",
            description = "Number of trials for each kind of fault; default ${DEFAULT-VALUE}.")
    private int trials = 50;

    @Option(
            names = "--partitions",
            paramLabel = "N",
            description = "Number of partitions, with three replicas each; default ${DEFAULT-VALUE}.")
    private int partitions = 16;

    @Option(
            names = "--kinds",
            split = ",",
            paramLabel = "KIND",
            description = "Any of kill, pause, cut, transfer, stop; default all.")
    private List<LeaderFault> kinds = List.of(LeaderFault.values());

    @Option(
            names = "--default-client",
            description = "Use the SDK's default retry backoff and leader check interval instead of very short ones.")
    private boolean defaultClient;

    @Option(names = "--seed", paramLabel = "S", description = "Seed for the times of the faults; random by default.")
    private long seed = randomSeed();

    @Mixin
    private final WorkDirectory directory = workDirectory();

    private final ProgressLog progress = new ProgressLog("failover");
    private final List<Outages> outages = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private long acknowledged;
    private int failed;

    @Override
    protected Verdict run() throws IOException {
        JvmFlags.useProduction();
        System.out.println(Environment.line());
        var plan =
                new FailoverRun.Plan(trials, partitions, seed, defaultClient ? client -> client : FailoverSuite::eager);
        for (LeaderFault leaderFault : kinds) {
            if (leaderFault.needsNetworks()) {
                runOnNetworks(leaderFault, plan);
            } else {
                runTrials(leaderFault, plan, null);
            }
        }
        Outages.table(outages).forEach(System.out::println);
        String details = String.format(
                Locale.ROOT,
                "%s acknowledged=%d missing=%d failed=%d seed=%d seconds=%d skipped=%s",
                outages.stream().map(Outages::figures).collect(Collectors.joining(" ")),
                acknowledged,
                outages.stream().mapToInt(Outages::missing).sum(),
                failed,
                seed,
                elapsed().toSeconds(),
                skipped.isEmpty() ? "none" : String.join(",", skipped));
        return failed == 0 && outages.isEmpty() ? Verdict.skipped(details) : Verdict.of(failed == 0, details);
    }

    private static ClientSettings eager(ClientSettings settings) {
        return settings.withRetryBackoff(EAGER_RETRY_MIN, EAGER_RETRY_MAX).withLeaderCheckInterval(EAGER_LEADER_CHECK);
    }

    private void runOnNetworks(LeaderFault leaderFault, FailoverRun.Plan plan) throws IOException {
        BrokerNetworks made;
        try {
            made = BrokerNetworks.create(FailoverRun.BROKERS);
        } catch (IOException unsupported) {
            System.out.println(leaderFault + " is skipped: " + unsupported.getMessage());
            skipped.add(leaderFault.toString());
            return;
        }
        try (BrokerNetworks networks = made) {
            runTrials(leaderFault, plan, networks);
        }
    }

    private void runTrials(LeaderFault leaderFault, FailoverRun.Plan plan, @Nullable BrokerNetworks networks)
            throws IOException {
        Path runDirectory = directory.newDirectory(leaderFault.toString());
        try {
            FailoverRun.Result result = new FailoverRun(leaderFault, plan, runDirectory, progress::print).run(networks);
            outages.add(result.outages());
            acknowledged += result.acknowledged();
            if (result.problems().isEmpty()) {
                DirectoryTree.delete(runDirectory);
                return;
            }
            result.problems().forEach(System.out::println);
        } catch (IllegalStateException failure) {
            failure.printStackTrace(System.out);
        }
        failed++;
        progress.print(leaderFault + " FAILED, data and logs in " + runDirectory);
    }
}
