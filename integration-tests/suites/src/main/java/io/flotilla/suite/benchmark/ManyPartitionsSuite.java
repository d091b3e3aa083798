package io.flotilla.suite.benchmark;

import io.flotilla.benchmarks.BenchmarkContext;
import io.flotilla.benchmarks.BenchmarkRunner;
import io.flotilla.benchmarks.Environment;
import io.flotilla.benchmarks.MeasuredCluster;
import io.flotilla.benchmarks.Pauses;
import io.flotilla.benchmarks.ResultTable;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.protocol.error.LogException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run many-partitions}. */
@Command(
        name = "run many-partitions",
        mixinStandardHelpOptions = true,
        description = "Measures the resources that three brokers on this machine use for many idle partitions"
                + " with replication factor 3.")
public final class ManyPartitionsSuite implements Callable<Integer> {
    /** The recommended settings and heap size for brokers with hundreds of replicas. */
    static final Map<String, String> SETTINGS =
            Map.of("raft.election.timeout.min.ms", "3000", "raft.election.timeout.max.ms", "6000");

    static final int HEAP_MIB_PER_PARTITION = 4;

    private static final int HEAP_MIB_MIN = 1024;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    /** Long enough for the first elections and for JIT compilation to finish. */
    private static final Duration SETTLING = Duration.ofSeconds(60);

    private static final Duration IDLE = Duration.ofSeconds(30);

    @Option(
            names = "--partitions",
            split = ",",
            paramLabel = "N",
            description = "Partition counts, with one run for each; default 100,500.")
    private List<Integer> partitionCounts = List.of(100, 500);

    @Mixin
    private BenchmarkRunner benchmarkRunner;

    private ManyPartitionsSuite() {}

    public static void main(String[] arguments) {
        BenchmarkRunner.launch(new ManyPartitionsSuite(), arguments);
    }

    @Override
    public Integer call() throws IOException {
        int exitCode = 0;
        for (int count : partitionCounts) {
            exitCode |=
                    benchmarkRunner.run(Environment.line(), "partitions=" + count, context -> measure(context, count));
        }
        return exitCode;
    }

    private static String measure(BenchmarkContext context, int partitions) throws IOException {
        int heapMib = Math.max(HEAP_MIB_MIN, HEAP_MIB_PER_PARTITION * partitions);
        try (MeasuredCluster cluster = context.cluster(heapMib, SETTINGS)) {
            double began = context.seconds();
            cluster.newTopic(partitions);
            double creation = context.seconds() - began;
            context.report("every partition has a leader");

            Pauses.of(SETTLING);
            List<ResourceUsage> before = workOfEach(cluster.processes());
            Pauses.of(IDLE);
            List<ResourceUsage> after = workOfEach(cluster.processes());
            List<String> cores = IntStream.range(0, after.size())
                    .mapToObj(i -> ResultTable.decimal(
                            after.get(i).since(before.get(i)).cores(IDLE), 2))
                    .toList();
            context.report("idle cores " + cores);

            return String.format(
                    Locale.ROOT,
                    "creation=%.1fs restart=%.1fs idle_cores=%s rss_mib=%s threads=%s files=%s",
                    creation,
                    restartSeconds(cluster, partitions),
                    cores,
                    after.stream().map(work -> work.residentBytes() >> 20).toList(),
                    after.stream().map(ResourceUsage::threads).toList(),
                    after.stream().map(ResourceUsage::openFiles).toList());
        }
    }

    private static List<ResourceUsage> workOfEach(ProcessCluster processes) throws IOException {
        List<ResourceUsage> each = new ArrayList<>();
        for (int id : processes.brokerIds()) {
            each.add(ResourceUsage.of(processes.pid(id)));
        }
        return each;
    }

    /** Kills a broker and measures the time from its restart until each of its replicas is a leader or follower. */
    private static double restartSeconds(MeasuredCluster cluster, int partitions) {
        ProcessCluster processes = cluster.processes();
        int victim = processes.brokerIds().get(MeasuredCluster.REPLICAS - 1);
        processes.kill9(victim);
        long beganNanos = System.nanoTime();
        processes.launch(victim);
        Awaiting.until(
                TIMEOUT,
                "all replicas of broker " + victim + " to take part",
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
