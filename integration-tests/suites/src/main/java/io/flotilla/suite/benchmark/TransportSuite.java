package io.flotilla.suite.benchmark;

import io.flotilla.benchmarks.BenchmarkContext;
import io.flotilla.benchmarks.BenchmarkRunner;
import io.flotilla.benchmarks.MeasuredCluster;
import io.flotilla.benchmarks.Pauses;
import io.flotilla.benchmarks.ProducerLoad;
import io.flotilla.benchmarks.Repetitions;
import io.flotilla.benchmarks.ResultTable;
import io.flotilla.client.ProducerSettings;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run transport}. */
@Command(
        name = "run transport",
        mixinStandardHelpOptions = true,
        description = "Compares Flotilla's Raft transport with Ratis's gRPC transport, alternating between"
                + " two clusters of three brokers.")
public final class TransportSuite implements Callable<Integer> {
    /** What Ratis's gRPC transport needs for hundreds of replicas. */
    private static final Map<String, String> IDLE_SETTINGS =
            Map.of("raft.election.timeout.min.ms", "3000", "raft.election.timeout.max.ms", "6000");

    private static final int HEAP_MIB_PER_PARTITION = 4;

    private static final String KEY = "raft.transport";
    private static final String GRPC = "grpc";
    private static final String NETTY = "netty";
    private static final String THROUGHPUT = "MB/S";
    private static final String CPU = "CPU MS/MB";
    private static final String SWITCHES = "SWITCHES/ENTRY";
    private static final int BROKERS = MeasuredCluster.REPLICAS;
    private static final int PAIRS = BROKERS * (BROKERS - 1) / 2;

    /** The overhead of a batch with one record. */
    private static final int BATCH_EXTRA_BYTES = 128;

    /** Kept small so that a measurement ends on time: everything in flight must complete before the next one starts. */
    private static final int IN_FLIGHT_BYTES = 16 << 20;

    private static final int IN_FLIGHT_BATCHES = 512;
    private static final int IN_FLIGHT_BATCHES_PER_PARTITION = 2;

    /** Long enough for the first elections to finish. */
    private static final Duration SETTLING = Duration.ofSeconds(15);

    @Option(names = "--heap", paramLabel = "MIB", description = "Heap size of each broker; default ${DEFAULT-VALUE}.")
    private int heapMib = 640;

    @Option(
            names = "--idle-partitions",
            paramLabel = "N",
            description = "Number of partitions in the idle test, or 0 to skip it; default ${DEFAULT-VALUE}.")
    private int idlePartitions = 500;

    @Option(names = "--idle-seconds", description = "Length of the idle test; default ${DEFAULT-VALUE}.")
    private int idleSeconds = 30;

    @Option(
            names = "--partitions",
            split = ",",
            paramLabel = "N",
            description = "Partition counts of the loads; default ${DEFAULT-VALUE}.")
    private List<Integer> partitionCounts = List.of(1, 16);

    @Option(
            names = "--batch-kib",
            split = ",",
            paramLabel = "KIB",
            description = "Batch sizes of the loads, 1 to 1024; default ${DEFAULT-VALUE}.")
    private List<Integer> batchKib = List.of(1, 64, 1024);

    @Mixin
    private final Repetitions repetitions = new Repetitions(10, 5, 3);

    @Mixin
    private BenchmarkRunner benchmarkRunner;

    private final ResultTable loaded = new ResultTable("TRANSPORT", "PARTITIONS", "BATCH");

    private TransportSuite() {}

    public static void main(String[] arguments) {
        BenchmarkRunner.launch(new TransportSuite(), arguments);
    }

    @Override
    public Integer call() throws IOException {
        return benchmarkRunner.run(this::measure);
    }

    private String measure(BenchmarkContext context) throws IOException {
        List<String> ratios = new ArrayList<>();
        try (MeasuredCluster grpc = context.cluster(heapMib, Map.of(KEY, GRPC));
                MeasuredCluster netty = context.cluster(heapMib, Map.of(KEY, NETTY))) {
            for (int partitions : partitionCounts) {
                for (int kib : batchKib) {
                    ratios.add(compare(grpc, netty, partitions, kib));
                    context.report("measured partitions=" + partitions + " batch=" + kib + " KiB");
                }
            }
        }
        loaded.lines().forEach(System.out::println);
        if (idlePartitions > 0) {
            ResultTable idle = new ResultTable("TRANSPORT");
            measureIdle(context, GRPC, idle.row(GRPC));
            measureIdle(context, NETTY, idle.row(NETTY));
            idle.lines().forEach(System.out::println);
        }
        System.out.println(BROKERS + " brokers, " + BROKERS + " replicas, each cluster's figures by turns with the"
                + " other's; " + repetitions.withRanges() + "; " + idlePartitions + " partitions idle for "
                + idleSeconds
                + " s, figures for each broker, frames for each pair of brokers, both ways");
        return String.join(" ", ratios);
    }

    /** Runs one load on both clusters alternately, and returns the ratios of Netty's results to gRPC's. */
    private String compare(MeasuredCluster grpc, MeasuredCluster netty, int partitions, int kib) throws IOException {
        String batch = kib + " KiB";
        ResultTable.Row grpcRow = loaded.row(GRPC, partitions, batch);
        ResultTable.Row nettyRow = loaded.row(NETTY, partitions, batch);
        try (ProducerLoad onGrpc = batchesOfOneRecord(grpc, partitions, kib << 10);
                ProducerLoad onNetty = batchesOfOneRecord(netty, partitions, kib << 10)) {
            Map<ResultTable.Row, Repetitions.Load> loads = new LinkedHashMap<>();
            loads.put(grpcRow, (time, row) -> measureOnce(grpc, onGrpc, time, row));
            loads.put(nettyRow, (time, row) -> measureOnce(netty, onNetty, time, row));
            repetitions.interleave(loads);
            onGrpc.oneAtATime(repetitions.length()).addTo(grpcRow, 2);
            onNetty.oneAtATime(repetitions.length()).addTo(nettyRow, 2);
        }
        UnaryOperator<String> ratio = measure -> ResultTable.decimal(
                loaded.ratio(List.of(NETTY, partitions, batch), measure, GRPC).orElse(Double.NaN), 2);
        return partitions + "x" + kib + "KiB:throughput=" + ratio.apply(THROUGHPUT) + ",cpu_per_mb=" + ratio.apply(CPU)
                + ",switches_per_entry=" + ratio.apply(SWITCHES);
    }

    private static ProducerLoad batchesOfOneRecord(MeasuredCluster cluster, int partitions, int batchBytes) {
        ProducerSettings settings =
                ProducerSettings.DEFAULT.withLinger(Duration.ZERO).withBatchBytes(batchBytes);
        int inFlight = Math.max(
                IN_FLIGHT_BATCHES_PER_PARTITION * partitions,
                Math.min(IN_FLIGHT_BATCHES, IN_FLIGHT_BYTES / batchBytes));
        return new ProducerLoad(cluster, partitions, settings, batchBytes - BATCH_EXTRA_BYTES, inFlight);
    }

    private static void measureOnce(MeasuredCluster cluster, ProducerLoad load, Duration time, ResultTable.Row row)
            throws IOException {
        long entriesBefore = entries(cluster, load.topic());
        ResourceUsage before = ResourceUsage.of(cluster.processes());
        ProducerLoad.Acknowledged sent = load.atFullSpeed(time);
        ResourceUsage work = ResourceUsage.of(cluster.processes()).since(before);
        double entries = (double) Math.max(1, entries(cluster, load.topic()) - entriesBefore);
        load.flush(); // do not disturb the other cluster's measurement
        row.addRanged(THROUGHPUT, 1, sent.megabytes() / sent.seconds())
                .add("KIB/ENTRY", 1, sent.bytes() / entries / 1024)
                .add("CPU US/ENTRY", 0, work.cpuMillis() * 1e3 / entries)
                .add(CPU, 2, work.cpuMillis() / Math.max(1, sent.megabytes()))
                .add(SWITCHES, 1, work.contextSwitches() / entries);
    }

    /** Counts the Raft entries that the topic's leaders have applied. One entry may hold many coalesced batches. */
    private static long entries(MeasuredCluster cluster, String topic) {
        return cluster.processes().brokerIds().stream()
                .flatMap(id -> cluster.replicasOn(id).stream())
                .filter(replica -> replica.role() == ReplicaRole.LEADER
                        && replica.partition().topic().equals(topic))
                .mapToLong(ReplicaDescription::appliedIndex)
                .sum();
    }

    private void measureIdle(BenchmarkContext context, String transport, ResultTable.Row row) throws IOException {
        Map<String, String> settings = new TreeMap<>(IDLE_SETTINGS);
        settings.put(KEY, transport);
        int heap = Math.max(heapMib, HEAP_MIB_PER_PARTITION * idlePartitions);
        Duration time = Duration.ofSeconds(idleSeconds);
        try (MeasuredCluster cluster = context.cluster(heap, settings)) {
            cluster.newTopic(idlePartitions);
            Pauses.of(SETTLING);
            ResourceUsage before = ResourceUsage.of(cluster.processes());
            long segmentsBefore = TcpSegmentCounter.between(cluster.processes());
            Pauses.of(time);
            ResourceUsage work = ResourceUsage.of(cluster.processes()).since(before);
            long segments = TcpSegmentCounter.between(cluster.processes()) - segmentsBefore;
            row.add("THREADS", 0, (double) work.threads() / BROKERS)
                    .add("CORES", 3, work.cores(time) / BROKERS)
                    .add("SWITCHES/S", 0, (double) work.contextSwitches() / idleSeconds / BROKERS)
                    .add("FRAMES/S", 1, (double) segments / idleSeconds / PAIRS);
        }
    }
}
