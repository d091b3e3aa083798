package io.flotilla.suite.benchmark;

import io.flotilla.benchmarks.BenchmarkContext;
import io.flotilla.benchmarks.BenchmarkRunner;
import io.flotilla.benchmarks.Latencies;
import io.flotilla.benchmarks.MeasuredCluster;
import io.flotilla.benchmarks.Repetitions;
import io.flotilla.benchmarks.ResultTable;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.BrokerDescription;
import io.flotilla.client.ClusterDescription;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run commits}. */
@Command(
        name = "run commits",
        mixinStandardHelpOptions = true,
        description = "Measures how many offsets consumer groups can commit per second through the metadata"
                + " Raft group, and the brokers' CPU time per offset.")
public final class CommitsSuite implements Callable<Integer> {
    /** Offsets per call, for a member with one, a few and many partitions. */
    private static final List<Integer> OFFSETS_PER_CALL = List.of(1, 4, 100);

    private static final int PARTITIONS = 100;

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            description = "Number of groups, each with one call in flight; default ${DEFAULT-VALUE}.")
    private int inFlight = 1_000;

    @Option(
            names = "--connections",
            paramLabel = "N",
            description = "Number of connections that the groups share; default ${DEFAULT-VALUE}.")
    private int connections = 4;

    @Option(names = "--heap", paramLabel = "MIB", description = "Heap size of each broker; default ${DEFAULT-VALUE}.")
    private int heapMib = 768;

    @Mixin
    private final Repetitions repetitions = new Repetitions(15, 5, 3);

    @Mixin
    private BenchmarkRunner benchmarkRunner;

    private CommitsSuite() {}

    public static void main(String[] arguments) {
        BenchmarkRunner.launch(new CommitsSuite(), arguments);
    }

    @Override
    public Integer call() throws IOException {
        return benchmarkRunner.run(this::measure);
    }

    private String measure(BenchmarkContext context) throws IOException {
        ResultTable resultTable = new ResultTable("OFFSETS A CALL");
        try (MeasuredCluster cluster = context.cluster(heapMib, Map.of())) {
            String topic = cluster.newTopic(PARTITIONS);
            for (int offsets : OFFSETS_PER_CALL) {
                try (var load = CommitLoad.start(coordinator(cluster), connections, inFlight, topic, offsets)) {
                    repetitions.measure(resultTable.row(offsets), (time, row) -> {
                        ResourceUsage before = ResourceUsage.of(cluster.processes());
                        double began = context.seconds();
                        Latencies calls = load.during(time);
                        double perSecond = calls.count() / (context.seconds() - began);
                        double cpuMicros = ResourceUsage.of(cluster.processes())
                                        .since(before)
                                        .cpuMillis()
                                * 1e3;
                        row.addRanged("CALLS/S", 0, perSecond).addRanged("OFFSETS/S", 0, perSecond * offsets);
                        calls.addTo(row, 1);
                        row.add("BROKER US/OFFSET", 1, cpuMicros / Math.max(1, calls.count() * offsets));
                    });
                }
            }
        }
        resultTable.lines().forEach(System.out::println);
        System.out.println(inFlight + " groups with one call each under way over " + connections + " connections; "
                + MeasuredCluster.REPLICAS + " voters, fsync on a majority before each answer; "
                + repetitions.withRanges());
        return "";
    }

    /** Returns the address of the metadata leader, which is the group coordinator. */
    private static BrokerAddress coordinator(MeasuredCluster cluster) {
        ClusterDescription description = cluster.client().admin().describeCluster();
        int leader = description
                .metadataLeaderBrokerId()
                .orElseThrow(() -> new IllegalStateException("the metadata has no leader"));
        return description.brokers().stream()
                .filter(broker -> broker.brokerId() == leader)
                .map(BrokerDescription::address)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("broker " + leader + " is not registered"));
    }
}
