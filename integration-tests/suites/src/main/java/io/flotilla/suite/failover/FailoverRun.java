package io.flotilla.suite.failover;

import io.flotilla.benchmarks.Pauses;
import io.flotilla.chaos.check.CheckReport;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.NewTopic;
import io.flotilla.cluster.BrokerNetworks;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.Leaders;
import io.flotilla.cluster.Placement;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.SegmentDigests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs all trials of one kind of fault on a new cluster of three brokers with default settings.
 *
 * <p>A trial injects the fault into the broker that leads the most partitions, at a time chosen by the seed. The outage
 * of each of these partitions lasts from just before the fault to the first acknowledgement with a higher leader epoch.
 * For a leadership transfer, it is instead the longest gap between two acknowledgements up to that one. All times come
 * from {@link System#nanoTime} in this process, which also runs the clients. Each partition always has one record in
 * flight, apart from a {@link PartitionWriter#PAUSE} between records, and the producer retries it until it is
 * acknowledged.
 *
 * <p>The broker is then restored, and writing pauses until all replicas are equal. The restored broker is only a
 * follower, so the next trial has another victim. The cluster moves leadership back to the preferred leaders after a
 * few seconds; if that happens while a trial determines the leaders, the trial determines them again.
 */
final class FailoverRun {
    private static final String TOPIC = "failover";
    static final int BROKERS = 3;
    private static final int EXAMPLES_SHOWN = 3;
    private static final int MOMENT_MILLIS_MAX = 1_000;
    private static final int POLLS_MAX = 100;
    private static final Duration RETURN_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final LeaderFault leaderFault;
    private final Plan plan;
    private final Path directory;
    private final Consumer<String> progress;
    private final SplittableRandom random;
    private final Outages outages;
    private final List<String> problems = new ArrayList<>();

    /**
     * The parameters that are common to all kinds of fault.
     *
     * @param clientOf derives the writers' client settings from the SDK's defaults
     */
    record Plan(int trials, int partitions, long seed, UnaryOperator<ClientSettings> clientOf) {}

    FailoverRun(LeaderFault leaderFault, Plan plan, Path directory, Consumer<String> progress) {
        this.leaderFault = leaderFault;
        this.plan = plan;
        this.directory = directory;
        this.progress = progress;
        random = new SplittableRandom(plan.seed() + leaderFault.name().hashCode());
        outages = new Outages(leaderFault.toString());
    }

    /** The result of a run. {@code problems} is empty if it passed. */
    record Result(Outages outages, long acknowledged, List<String> problems) {}

    /**
     * @param networks the brokers' network namespaces, for a fault that needs them
     * @throws IllegalStateException if the cluster does not respond in time, or a broker exits unexpectedly
     */
    Result run(@Nullable BrokerNetworks networks) throws IOException {
        Placement placement = networks == null ? Placement.LOOPBACK : networks;
        Topic topic = new Topic(TOPIC, plan.partitions(), BROKERS, Map.of());
        try (var history =
                        new FailoverHistory(Files.createDirectory(directory.resolve("history")), topic, plan.seed());
                ProcessCluster cluster = ProcessCluster.start(ClusterSettings.of(BROKERS, directory), placement)) {
            cluster.client().admin().createTopic(NewTopic.of(TOPIC, plan.partitions(), BROKERS));
            cluster.leaders().await(TOPIC, plan.partitions(), TIMEOUT);
            ClientSettings settings = plan.clientOf().apply(ClientSettings.of(cluster.bootstrap()));
            try (var writers = new PartitionWriters(settings, TOPIC, plan.partitions(), history)) {
                for (int number = 1; number <= plan.trials(); number++) {
                    trial(number, new LeaderFault.Target(cluster, networks), writers, history);
                }
            }
            CheckReport report = history.check(cluster.bootstrap(), (long) plan.trials() * plan.partitions(), problems);
            if (!report.passes()) {
                problems.add(report.toText(EXAMPLES_SHOWN));
            }
            return new Result(outages, report.counters().getOrDefault("sends acknowledged", 0L), problems);
        }
    }

    private void trial(int number, LeaderFault.Target target, PartitionWriters writers, FailoverHistory history)
            throws IOException {
        writers.resume();
        Pauses.of(Duration.ofMillis(random.nextInt(MOMENT_MILLIS_MAX)));
        SortedMap<Integer, Integer> leaders = watchLeaders(target.cluster().leaders(), writers);
        int victim = Leaders.busiest(leaders);
        Set<Integer> affected = new TreeSet<>();
        leaders.forEach((partition, leader) -> {
            if (leader == victim) {
                affected.add(partition);
            }
        });

        history.recordFault(number, leaderFault, "armed", victim);
        long injectedNanos = System.nanoTime();
        leaderFault.inject(target, victim);
        SortedMap<Integer, LeaderChange.Seen> returned = writers.awaitReturn(affected, RETURN_TIMEOUT);
        if (leaderFault.isActive(target, victim)) {
            history.recordFault(number, leaderFault, "verified", victim);
        } else {
            problems.add("trial " + number + ": " + leaderFault + " had no effect on broker " + victim);
        }
        leaderFault.heal(target, victim);
        history.recordFault(number, leaderFault, "disarmed", victim);

        List<Long> lasted = returned.values().stream()
                .map(change -> leaderFault.outageNanos(injectedNanos, change))
                .sorted()
                .toList();
        outages.add(affected.size(), lasted);
        progress.accept(leaderFault + " " + number + ": broker " + victim + " led " + affected.size()
                + " partitions, without service for ms "
                + lasted.stream().map(nanos -> nanos / 1_000_000).toList());
        if (returned.size() < affected.size()) {
            affected.removeAll(returned.keySet());
            problems.add("trial " + number + ": partitions " + affected + " did not come back within "
                    + RETURN_TIMEOUT.toSeconds() + " s after " + leaderFault + " of broker " + victim);
        }
        writers.pause();
        SegmentDigests.awaitSettled(target.cluster().client().admin(), TOPIC, TIMEOUT);
    }

    /** Starts the writers watching for a leader change, and returns the leaders at that time. */
    private SortedMap<Integer, Integer> watchLeaders(Leaders leaders, PartitionWriters writers) {
        for (int polls = 0; polls < POLLS_MAX; polls++) {
            SortedMap<Integer, Integer> before = leaders.await(TOPIC, plan.partitions(), TIMEOUT);
            writers.watch();
            if (leaders.await(TOPIC, plan.partitions(), TIMEOUT).equals(before)) {
                return before;
            }
        }
        throw new IllegalStateException("leaders changed at each of " + POLLS_MAX + " polls");
    }
}
