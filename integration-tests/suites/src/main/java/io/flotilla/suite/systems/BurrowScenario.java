package io.flotilla.suite.systems;

import io.flotilla.cluster.ProcessCluster;
import io.flotilla.suite.checkout.Checkout;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Requires that Burrow shows a group's member and its exact lag, also after each broker has been killed. */
record BurrowScenario(ProcessCluster cluster, SystemHarness harness) {
    private static final String NAME = "monitored";
    private static final int RECORDS = 1_000;
    private static final int RECORDS_PER_COMMIT = 100;

    void run() throws IOException {
        harness.client().create(NAME, 1, Map.of());
        SystemHarness.lines(0, RECORDS).forEach(line -> harness.client().send(NAME, line, line));
        harness.client().flush();
        URI group = start().resolve(NAME + "/lag");
        try (var member = new KafkaConsumer<>(
                Map.of("bootstrap.servers", harness.servers(), "group.id", NAME, "enable.auto.commit", false),
                new StringDeserializer(),
                new StringDeserializer())) {
            // Burrow forgets a group's members if it is asked for the group before it has seen an offset.
            commit(member, 0);
            member.subscribe(List.of(NAME));
            harness.processes.await("an assignment", () -> {
                member.poll(Duration.ofMillis(100));
                return !member.assignment().isEmpty();
            });
            awaitLag(group, 0);
            for (int broker : cluster.brokerIds()) {
                cluster.kill9(broker);
                commit(member, broker * RECORDS_PER_COMMIT);
                awaitLag(group, broker * RECORDS_PER_COMMIT);
                cluster.start(broker);
            }
        }
        System.out.println("Burrow: the exact lag and the member after each of "
                + cluster.brokerIds().size() + " killed brokers");
    }

    /** Returns the address of Burrow's list of groups. */
    private URI start() throws IOException {
        String zookeeperPort = Integer.toString(SystemHarness.freePort());
        String httpPort = Integer.toString(SystemHarness.freePort());
        Process zookeeper = harness.run(
                "zookeeper", harness.example("zoo.cfg", "2181", zookeeperPort).toString());
        harness.processes.awaitText(zookeeper, "ContainerManager"); // its last part to start; Burrow does not retry
        Path settings = harness.example("burrow.toml", ":2181\"", ":" + zookeeperPort + '"');
        Files.writeString(
                harness.directory().resolve("burrow.toml"),
                Files.readString(settings)
                        .replace(harness.servers(), harness.servers().replace(",", "\", \""))
                        .replace(":8000\"", ":" + httpPort + '"'));
        Process burrow =
                harness.processes.start("burrow", List.of(Checkout.burrow().toString(), "--config-dir", "."));
        harness.processes.awaitText(burrow, "starting consumers");
        return URI.create("http://127.0.0.1:" + httpPort + "/v3/kafka/local/consumer/");
    }

    private static void commit(KafkaConsumer<String, String> member, int offset) {
        member.commitSync(Map.of(new TopicPartition(NAME, 0), new OffsetAndMetadata(offset)));
    }

    private void awaitLag(URI group, int offset) {
        String lag = "\"totallag\":" + (RECORDS - offset) + "}";
        harness.processes.await(
                lag + " at " + group,
                () -> Stream.of(lag, "\"owner\":\"/127.0.0.1\"").allMatch(read(group)::contains));
    }

    /** Burrow responds with 404 until it knows the group. */
    private static String read(URI address) throws IOException {
        try (InputStream body = address.toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (FileNotFoundException unknownGroup) {
            return "";
        }
    }
}
