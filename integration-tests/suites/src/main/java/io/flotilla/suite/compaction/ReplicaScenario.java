package io.flotilla.suite.compaction;

import io.flotilla.client.NewTopic;
import io.flotilla.client.TopicDescription;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.SegmentDigests;
import io.flotilla.suite.kafka.TextClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * Adds, kills, delays and damages the replicas of a compacted partition. After each event the replicas must be
 * identical and match an in-memory map.
 */
final class ReplicaScenario {
    private static final String TOPIC = "keys";
    private static final int KEYS = 5_000;
    private static final int ROUND_RECORDS = 10_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ProcessCluster cluster;
    private final TextClient client;
    private final SplittableRandom random;
    private final Map<String, String> model = new HashMap<>();
    private long written;

    private ReplicaScenario(ProcessCluster cluster, TextClient client, long seed) {
        this.cluster = cluster;
        this.client = client;
        this.random = new SplittableRandom(seed);
    }

    static void run(Path directory, long seed) throws IOException {
        ClusterSettings settings = ClusterSettings.of(3, directory)
                .withKafka()
                .with("log.cleaner.backoff.ms", "100")
                .with("scrub.interval.ms", "1000")
                .with("raft.log.kept.bytes.max", "1MiB");
        try (ProcessCluster cluster = ProcessCluster.start(settings);
                TextClient client = new TextClient(cluster)) {
            new ReplicaScenario(cluster, client, seed).runSteps();
        }
    }

    private void runSteps() throws IOException {
        cluster.client()
                .admin()
                .createTopic(new NewTopic(
                        TOPIC,
                        1,
                        2,
                        Map.of(
                                "cleanup.policy",
                                "compact",
                                "segment.bytes",
                                "1MiB",
                                "segment.ms",
                                "500",
                                "min.cleanable.dirty.ratio",
                                "0",
                                "delete.retention.ms",
                                "1000")));
        write();
        check("two replicas");

        cluster.client().admin().changeReplicationFactor(TOPIC, 3);
        writeUntil(
                "a third replica",
                () -> topic().partitions().get(0).replicaBrokerIds().size() == 3);
        check("a replica was added");

        for (int broker : cluster.brokerIds()) {
            write();
            cluster.kill9(broker);
            write();
            cluster.start(broker);
        }
        check("each broker was killed");

        lag(3);
        for (int broker : cluster.brokerIds()) {
            require(
                    countLogged(broker, "replica failed")
                                    + countLogged(broker, "replicas differ")
                                    + countLogged(broker, "could not compact")
                            == 0,
                    "broker " + broker + " logs an error without damage");
        }
        damage(1, "a compacted file was damaged while compaction ran", true);
        damage(2, "a compacted file was damaged at rest", false);
    }

    private void lag(int broker) {
        int before = countLogged(broker, "installed a fetched replica");
        cluster.kill9(broker);
        for (int round = 0; round < 25; round++) {
            write();
        }
        cluster.start(broker);
        writeUntil(
                "broker " + broker + " to fetch files",
                () -> countLogged(broker, "installed a fetched replica") > before);
        check("a replica lagged behind the Raft log");
    }

    private void damage(int broker, String event, boolean busy) throws IOException {
        try (FileChannel file = FileChannel.open(
                SegmentDigests.segments(cluster.dataDirectory(broker), topic(), 0)
                        .get(0),
                StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(64), file.size() / 2);
        }
        BooleanSupplier repaired = () -> countLogged(broker, "repaired replica") > 0;
        if (busy) {
            writeUntil("a repair", repaired);
        } else {
            Awaiting.until(TIMEOUT, "a repair", repaired, cluster.log(broker)::tail);
        }
        check(event);
    }

    private int countLogged(int broker, String text) {
        return cluster.log(broker).linesWith(text).size();
    }

    private TopicDescription topic() {
        return cluster.client().admin().describeTopic(TOPIC);
    }

    private void writeUntil(String expectation, BooleanSupplier done) {
        Awaiting.until(
                TIMEOUT,
                expectation,
                () -> {
                    write();
                    return done.getAsBoolean();
                },
                () -> written + " records were written");
    }

    /**
     * Writes records and then looks up some keys. Low keys are rare, so that old records must survive many compactions.
     * The last record is no tombstone, because it would not expire.
     */
    private void write() {
        for (int i = 0; i < ROUND_RECORDS; i++) {
            String key = "key-" + (int) (KEYS * Math.pow(random.nextDouble(), 0.25));
            String value = random.nextInt(10) == 0 && i + 1 < ROUND_RECORDS ? null : written + "v".repeat(1_000);
            client.send(TOPIC, key, value);
            model.compute(key, (same, before) -> value);
            written++;
        }
        client.flush();
        for (int i = 0; i < 10; i++) {
            String key = "key-" + random.nextInt(KEYS);
            Optional<String> found = cluster.client()
                    .admin()
                    .get(TOPIC, key.getBytes(StandardCharsets.UTF_8))
                    .map(record -> record.value())
                    .map(value -> new String(value, StandardCharsets.UTF_8));
            require(
                    found.equals(Optional.ofNullable(model.get(key))),
                    key + " has " + found + " and was given " + model.get(key));
        }
    }

    private void check(String event) {
        Awaiting.until(
                TIMEOUT,
                "one record for each key, and equal files",
                () -> client.read(TOPIC).size() <= model.size() && areEqual(),
                () -> "after: " + event);
        Map<String, String> read = new HashMap<>();
        client.read(TOPIC).forEach(record -> read.put(record.key(), record.value()));
        require(read.equals(model), "the log differs from the model after: " + event);
        System.out.println(event + ": " + read.size() + " of " + written
                + " records are left, as in the model; the files are equal");
    }

    private boolean areEqual() {
        try {
            return SegmentDigests.of(topic(), cluster::dataDirectory).get(0).identical();
        } catch (NoSuchFileException replaced) {
            return false;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
