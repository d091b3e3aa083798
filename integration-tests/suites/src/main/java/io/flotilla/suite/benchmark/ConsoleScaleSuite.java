package io.flotilla.suite.benchmark;

import io.flotilla.benchmarks.BenchmarkContext;
import io.flotilla.benchmarks.BenchmarkRunner;
import io.flotilla.benchmarks.MeasuredCluster;
import io.flotilla.benchmarks.Pauses;
import io.flotilla.client.Admin;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.NewTopic;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.TopicPartition;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run console-scale}. */
@Command(
        name = "run console-scale",
        mixinStandardHelpOptions = true,
        description =
                "Measures how fast the console lists a large cluster, and how much memory it uses. It fails if a list"
                        + " takes more than 300 ms at the 95th percentile, or if the console's resident memory exceeds 256 MiB.")
public final class ConsoleScaleSuite implements Callable<Integer> {
    private static final int PARTITIONS_PER_TOPIC = 100;
    private static final int HEAP_MIB = 2_048;
    private static final int REQUESTS = 40;
    private static final double MILLIS_MAX = 300;
    private static final long RESIDENT_MIB_MAX = 256;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Spreads the requests over several of the console's samples. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Measured, but not held to the goal for lists: the coordinator asks the leader of each of the group's partitions. */
    private static final String ONE_GROUP = "group?name=group-0";

    private static final List<String> LISTS = List.of(
            "overview",
            "brokers",
            "broker?id=1",
            "topics",
            "topics?sort=-bytes&filter=1",
            "partitions?topic=topic-0",
            "groups",
            "groups?sort=name&page=5",
            "clients",
            ONE_GROUP);

    @Option(names = "--launcher", hidden = true, required = true, description = "The start script.")
    private Path launcher;

    @Option(
            names = "--topics",
            paramLabel = "N",
            description = "Number of topics, each with 100 partitions; default ${DEFAULT-VALUE}.")
    private int topics = 100;

    @Option(
            names = "--groups",
            paramLabel = "N",
            description = "Number of groups, each with the offsets of one topic; default ${DEFAULT-VALUE}.")
    private int groups = 1_000;

    @Option(names = "--replication-factor", paramLabel = "N", description = "Default ${DEFAULT-VALUE}.")
    private int replicationFactor = 1;

    @Mixin
    private BenchmarkRunner benchmarkRunner;

    private ConsoleScaleSuite() {}

    public static void main(String[] arguments) {
        BenchmarkRunner.launch(new ConsoleScaleSuite(), arguments);
    }

    @Override
    public Integer call() throws IOException {
        return benchmarkRunner.run(this::measure);
    }

    private String measure(BenchmarkContext context) throws IOException {
        Map<String, String> settings = Map.of("replicas.max", Integer.toString(topics * PARTITIONS_PER_TOPIC));
        try (MeasuredCluster cluster = context.cluster(HEAP_MIB * replicationFactor, settings)) {
            fill(cluster.client());
            context.report("the topics and groups exist");
            String address = "127.0.0.1:" + ProcessCluster.freePort();
            ProcessBuilder command = new ProcessBuilder(
                            launcher.toString(),
                            "console",
                            "--listen",
                            address,
                            "--bootstrap",
                            cluster.processes().bootstrap())
                    .inheritIO();
            command.environment().remove("FLOTILLA_MAIN");
            Process console = command.start();
            try {
                String complete = "\"partitions\":" + topics * PARTITIONS_PER_TOPIC
                        + ",\"offline\":0,\"underReplicated\":0,\"groups\":" + groups;
                Awaiting.until(
                        TIMEOUT,
                        "the console to show every partition and group",
                        () -> get(address, "overview").contains(complete),
                        () -> get(address, "overview"));
                return measureLists(address, console.pid());
            } finally {
                console.destroyForcibly();
            }
        }
    }

    private void fill(FlotillaClient client) {
        Admin admin = client.admin();
        for (int topic = 0; topic < topics; topic++) {
            admin.createTopic(NewTopic.of("topic-" + topic, PARTITIONS_PER_TOPIC, replicationFactor));
        }
        try (Producer producer = client.producer()) {
            for (int topic = 0; topic < topics; topic++) {
                partitionsOf(topic)
                        .map(partition -> producer.send(ProducerRecord.of(partition, null, new byte[100])))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
        }
        for (int group = 0; group < groups; group++) {
            admin.groups()
                    .reset(
                            "group-" + group,
                            partitionsOf(group % topics)
                                    .collect(Collectors.toMap(partition -> partition, partition -> 0L)));
        }
    }

    private static Stream<TopicPartition> partitionsOf(int topic) {
        return IntStream.range(0, PARTITIONS_PER_TOPIC)
                .mapToObj(partition -> new TopicPartition("topic-" + topic, partition));
    }

    private static String measureLists(String address, long pid) throws IOException {
        double[][] millis = new double[LISTS.size()][REQUESTS];
        long residentMib = 0;
        for (int request = 0; request < REQUESTS; request++) {
            for (int list = 0; list < LISTS.size(); list++) {
                long beganNanos = System.nanoTime();
                if (get(address, LISTS.get(list)).isEmpty()) {
                    throw new IllegalStateException("the console has refused " + LISTS.get(list));
                }
                millis[list][request] = (System.nanoTime() - beganNanos) / 1e6;
            }
            residentMib = Math.max(residentMib, ResourceUsage.of(pid).residentBytes() >> 20);
            Pauses.of(PAUSE);
        }
        double slowest = 0;
        System.out.printf(Locale.ROOT, "%-30s %8s %8s %8s %8s%n", "LIST", "P50 MS", "P95 MS", "MAX MS", "BYTES");
        for (int list = 0; list < LISTS.size(); list++) {
            double[] sorted = Arrays.stream(millis[list]).sorted().toArray();
            double p95 = sorted[REQUESTS * 95 / 100 - 1];
            if (!LISTS.get(list).equals(ONE_GROUP)) {
                slowest = Math.max(slowest, p95);
            }
            System.out.printf(
                    Locale.ROOT,
                    "%-30s %8.0f %8.0f %8.0f %8d%n",
                    LISTS.get(list),
                    sorted[REQUESTS / 2],
                    p95,
                    sorted[REQUESTS - 1],
                    get(address, LISTS.get(list)).length());
        }
        String result = String.format(Locale.ROOT, "slowest_p95_ms=%.0f rss_mib=%d", slowest, residentMib);
        if (slowest > MILLIS_MAX || residentMib > RESIDENT_MIB_MAX) {
            throw new IllegalStateException("the console has missed its goals: " + result);
        }
        return result;
    }

    /** Returns an empty string if the call fails. */
    private static String get(String address, String call) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://" + address + "/api/" + call).toURL().openConnection();
            connection.setRequestProperty("X-Flotilla-Console", "1");
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException failure) {
            return "";
        }
    }
}
