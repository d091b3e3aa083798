package io.flotilla.benchmarks;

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
        description =
                "Measures how many offsets groups commit a second through the one metadata group, and what each costs"
                        + " the brokers.")
public final class Commits implements Callable<Integer> {
    /** Offsets in each call: a member with one partition, with a few, with many. */
    private static final List<Integer> OFFSETS_PER_CALL = List.of(1, 4, 100);

    private static final int PARTITIONS = 100;

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            description = "Groups, each with one call; default ${DEFAULT-VALUE}.")
    private int inFlight = 1_000;

    @Option(names = "--connections", paramLabel = "N", description = "That they share; default ${DEFAULT-VALUE}.")
    private int connections = 4;

    @Option(names = "--heap", paramLabel = "MIB", description = "Heap of each broker; default ${DEFAULT-VALUE}.")
    private int heapMib = 768;

    @Mixin
    private final Rounds rounds = new Rounds(15, 5, 3);

    @Mixin
    private Runner runner;

    private Commits() {}

    public static void main(String[] arguments) {
        Runner.launch(new Commits(), arguments);
    }

    @Override
    public Integer call() throws IOException {
        return runner.run(this::measure);
    }

    private String measure(Bench bench) throws IOException {
        Figures figures = new Figures("OFFSETS A CALL");
        try (MeasuredCluster cluster = bench.cluster(heapMib, Map.of())) {
            String topic = cluster.newTopic(PARTITIONS);
            for (int offsets : OFFSETS_PER_CALL) {
                try (var load = CommitLoad.start(coordinator(cluster), connections, inFlight, topic, offsets)) {
                    rounds.measure(figures.row(offsets), (time, row) -> {
                        BrokerWork before = cluster.work();
                        double began = bench.seconds();
                        Latencies calls = load.during(time);
                        double perSecond = calls.count() / (bench.seconds() - began);
                        double cpuMicros = cluster.work().since(before).cpuMillis() * 1e3;
                        row.addRanged("CALLS/S", 0, perSecond).addRanged("OFFSETS/S", 0, perSecond * offsets);
                        calls.addTo(row, 1);
                        row.add("BROKER US/OFFSET", 1, cpuMicros / Math.max(1, calls.count() * offsets));
                    });
                }
            }
        }
        figures.lines().forEach(System.out::println);
        System.out.println(inFlight + " groups with one call each under way over " + connections + " connections; "
                + MeasuredCluster.REPLICAS + " voters, fsync on a majority before each answer; " + rounds.withRanges());
        return "";
    }

    /** The metadata's leader coordinates the groups. */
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
