package io.flotilla.suite.benchmark;

import io.flotilla.benchmarks.Environment;
import io.flotilla.benchmarks.MeasuredCluster;
import io.flotilla.benchmarks.Pauses;
import io.flotilla.benchmarks.ResultTable;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.LogTail;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.protocol.error.LogException;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.runner.WorkDirectory;
import io.flotilla.suite.checkout.JvmFlags;
import io.flotilla.suite.scenario.ProgressLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "many-partitions",
        description = "Measures the resources that three brokers on this machine use for many idle partitions"
                + " with replication factor 3.")
@Listing(duration = "10 min", needs = "2 cores, 8 GiB", benchmark = true)
public final class ManyPartitionsSuite extends Suite {
    private static final int HEAP_MIB = 1024;
    private static final Pattern ELECTED = Pattern.compile("became leader partition=(\\S+)");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    /** Long enough for the first elections and for JIT compilation to finish. */
    private static final Duration SETTLING = Duration.ofSeconds(60);

    private static final Duration IDLE = Duration.ofSeconds(30);

    @Option(
            names = "--partitions",
            split = ",",
            paramLabel = "N",
            description = "Partition counts, with one run for each; default 10000.")
    private List<Integer> partitionCounts = List.of(10_000);

    @Mixin
    private final WorkDirectory directory = workDirectory();

    @Override
    protected Verdict run() throws IOException {
        JvmFlags.useProduction();
        System.out.println(Environment.line());
        int last = partitionCounts.size() - 1;
        for (int count : partitionCounts.subList(0, last)) {
            print(measure(count));
        }
        return measure(partitionCounts.get(last));
    }

    private Verdict measure(int partitions) throws IOException {
        ProgressLog progress = new ProgressLog(name());
        try (MeasuredCluster cluster =
                MeasuredCluster.start(directory, HEAP_MIB, Map.of("replicas.max", Integer.toString(partitions)))) {
            Duration began = elapsed();
            cluster.newTopic(partitions);
            double creation = elapsed().minus(began).toMillis() / 1e3;
            progress.print("every partition has a leader");

            Pauses.of(SETTLING);
            List<ResourceUsage> before = workOfEach(cluster.processes());
            Pauses.of(IDLE);
            List<ResourceUsage> after = workOfEach(cluster.processes());
            List<String> cores = IntStream.range(0, after.size())
                    .mapToObj(i -> ResultTable.decimal(
                            after.get(i).since(before.get(i)).cores(IDLE), 3))
                    .toList();
            progress.print("idle cores " + cores);

            return Verdict.passed(String.format(
                    Locale.ROOT,
                    "partitions=%d creation=%.1fs failover=%.1fs restart=%.1fs idle_cores=%s rss_mib=%s threads=%s files=%s",
                    partitions,
                    creation,
                    failoverSeconds(cluster),
                    restartSeconds(cluster, partitions),
                    cores,
                    after.stream().map(work -> work.residentBytes() >> 20).toList(),
                    after.stream().map(ResourceUsage::threads).toList(),
                    after.stream().map(ResourceUsage::openFiles).toList()));
        }
    }

    private static List<ResourceUsage> workOfEach(ProcessCluster processes) throws IOException {
        List<ResourceUsage> each = new ArrayList<>();
        for (int id : processes.brokerIds()) {
            each.add(ResourceUsage.of(processes.pid(id)));
        }
        return each;
    }

    private static int victimOf(ProcessCluster processes) {
        return processes.brokerIds().get(MeasuredCluster.REPLICAS - 1);
    }

    /** Kills a broker and measures the time until its partitions have new leaders. Asking for them would delay that, so the logs are read. */
    private static double failoverSeconds(MeasuredCluster cluster) {
        ProcessCluster processes = cluster.processes();
        int victim = victimOf(processes);
        long led = cluster.replicasOn(victim).stream()
                .filter(replica -> replica.role() == ReplicaRole.LEADER)
                .count();
        List<LogTail> logs = processes.brokerIds().stream()
                .map(id -> processes.log(id).tailFromNow())
                .toList();
        Set<String> elected = new HashSet<>();
        long beganNanos = System.nanoTime();
        processes.kill9(victim);
        Awaiting.until(
                TIMEOUT,
                "new leaders for the partitions of broker " + victim,
                () -> {
                    logs.stream()
                            .flatMap(log -> log.newLines().stream())
                            .map(ELECTED::matcher)
                            .filter(Matcher::find)
                            .forEach(line -> elected.add(line.group(1)));
                    return elected.size() >= led;
                },
                () -> elected.size() + " of " + led);
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    /** Measures the time from the restart of the killed broker until each of its replicas is a leader or follower. */
    private static double restartSeconds(MeasuredCluster cluster, int partitions) {
        ProcessCluster processes = cluster.processes();
        int victim = victimOf(processes);
        long beganNanos = System.nanoTime();
        processes.launch(victim);
        Awaiting.until(
                TIMEOUT,
                "all replicas of broker " + victim + " to lead or follow",
                () -> takingPart(cluster, victim) == partitions,
                () -> takingPart(cluster, victim) + " of " + partitions + "\n"
                        + processes.log(victim).tail());
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    private static long takingPart(MeasuredCluster cluster, int broker) {
        try {
            return cluster.replicasOn(broker).stream()
                    .filter(ManyPartitionsSuite::takesPart)
                    .count();
        } catch (LogException notServing) {
            return 0;
        }
    }

    /** Returns whether a replica is the leader or has heard from one. */
    private static boolean takesPart(ReplicaDescription replica) {
        return replica.role() == ReplicaRole.LEADER
                || (replica.role() == ReplicaRole.FOLLOWER && replica.appliedIndex() >= 0);
    }
}
