package io.flotilla.benchmarks.systems;

import io.flotilla.benchmarks.TextClient;
import io.flotilla.cluster.KafkaCluster;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** These trials run the examples of {@code client/examples/systems} as their README does. */
final class Trials {
    private static final int WORDS = 100;

    private Trials() {}

    static void streams(Stage stage) throws IOException {
        TextClient client = stage.client();
        client.create("words", 3, Map.of());
        client.create("counts", 3, Map.of());
        stage.count(
                "Streams",
                (from, to) -> IntStream.range(from, to)
                        .forEach(number -> client.send("words", "line-" + number, Integer.toString(number % WORDS))),
                () -> counted(client.values("counts")));
        Process first = stage.run("streams", stage.servers(), "words", "counts", "state");
        stage.killEachBroker();
        stage.await("the changelog to be compacted", () -> client.hasCompacted("word-count-counts-changelog"));
        stage.stop(first);
        stage.run("streams", stage.servers(), "words", "counts", "other-state");
        stage.passRecords();
        stage.report();
    }

    /** Returns the numbers that the newest counts stand for: word 7, counted twice, stands for 7 and 107. */
    private static List<Integer> counted(List<String> updates) {
        Map<Integer, Integer> newest = new HashMap<>();
        updates.stream()
                .map(update -> update.split(" ", -1))
                .forEach(update -> newest.put(Integer.valueOf(update[0]), Integer.valueOf(update[1])));
        return newest.entrySet().stream()
                .flatMap(word -> IntStream.range(0, word.getValue()).mapToObj(time -> word.getKey() + time * WORDS))
                .toList();
    }

    static void flink(Stage stage) throws IOException {
        countBetweenTopics(stage, "flink");
        stage.run("flink", stage.servers(), "flink-in", "flink-out");
        stage.killEachBroker();
        stage.report();
    }

    static void spark(Stage stage) throws IOException {
        countBetweenTopics(stage, "spark");
        stage.run("spark", stage.servers(), "spark-in", "spark-out", "checkpoints");
        stage.killEachBroker();
        stage.report();
    }

    private static void countBetweenTopics(Stage stage, String name) {
        stage.client().create(name + "-out", 3, Map.of());
        stage.count(
                name,
                Stage.into(stage.client(), name + "-in"),
                () -> Stage.numbersIn(stage.client().values(name + "-out")));
    }

    static void hadoop(Stage stage) throws IOException {
        String port = Integer.toString(Stage.freePort());
        String files = "hdfs://127.0.0.1:" + port + "/capitals";
        stage.awaitText(stage.run("hdfs", port, "hdfs"), "ready: ");
        stage.count(
                "HDFS",
                Stage.into(stage.client(), "hdfs-in"),
                () -> Stage.numbersIn(stage.outputOf(stage.run("dfs", "-cat", files + "/part-*"))));
        stage.awaitText(
                stage.run("spark", stage.servers(), "hdfs-in", files, "checkpoints"), "Streaming query made progress");
        stage.killEachBroker();
        stage.report();
    }

    static void mirror(Stage stage) throws IOException {
        Map<String, String> settings = Map.of("group.initial.rebalance.delay.ms", "0");
        try (KafkaCluster kafka = KafkaCluster.start(new KafkaCluster.Settings(1, stage.folder(), 512, settings));
                TextClient there = new TextClient(kafka)) {
            stage.count(
                    "MirrorMaker to Flotilla",
                    Stage.into(there, "orders"),
                    () -> Stage.numbersIn(stage.client().values("kafka.orders")));
            stage.count(
                    "MirrorMaker to Kafka",
                    Stage.into(stage.client(), "receipts"),
                    () -> Stage.numbersIn(there.values("flotilla.receipts")));
            stage.run(
                    "mirror",
                    stage.example("mirror.properties", "127.0.0.1:19092", kafka.bootstrapServers())
                            .toString());
            stage.killEachBroker();
            stage.report();
        }
    }
}
