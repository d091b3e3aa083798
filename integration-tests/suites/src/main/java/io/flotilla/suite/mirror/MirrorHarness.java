package io.flotilla.suite.mirror;

import io.flotilla.client.MirrorAdmin;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.Brokers;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.suite.checkout.Checkout;
import io.flotilla.suite.kafka.ChildProcesses;
import io.flotilla.suite.kafka.KafkaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A source, a target that it starts and owns, and the commands of {@code flotilla mirror} between them. */
final class MirrorHarness implements AutoCloseable {
    private static final String FLOTILLA = Checkout.resolve("deploy/flotilla").toString();
    private static final Path PAGE = Checkout.resolve("deploy/docs/mirror.md");

    final Brokers source;
    final ProcessCluster target;
    final ChildProcesses processes;
    final Path directory;

    private MirrorHarness(Brokers source, ProcessCluster target, Path directory) {
        this.source = source;
        this.target = target;
        this.directory = directory;
        this.processes = new ChildProcesses(directory);
    }

    /** Starts a Kafka that keeps every acknowledged record while one broker is down, and compacts without delay. */
    static KafkaCluster startKafka(Path directory, int brokers, Map<String, String> more) throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of(
                "default.replication.factor", Integer.toString(brokers),
                "min.insync.replicas", Integer.toString(Math.min(2, brokers)),
                "auto.create.topics.enable", "false",
                "group.initial.rebalance.delay.ms", "0",
                "log.cleaner.backoff.ms", "500",
                "log.cleaner.dedupe.buffer.size", "16777216",
                "offsets.topic.num.partitions", "3",
                "transaction.state.log.num.partitions", "3",
                "transaction.max.timeout.ms", "3600000")); // Flink's default
        settings.putAll(more);
        return KafkaCluster.start(new KafkaCluster.Settings(brokers, directory, 768, settings));
    }

    static ProcessCluster startFlotilla(Path directory, int brokers, int heapMib) throws IOException {
        return ProcessCluster.start(ClusterSettings.of(brokers, directory)
                .withKafka()
                .withHeapMib(heapMib)
                .with("log.cleaner.backoff.ms", "500"));
    }

    static MirrorHarness start(Brokers source, Path directory, int brokers, int heapMib) throws IOException {
        return new MirrorHarness(source, startFlotilla(directory.resolve("target"), brokers, heapMib), directory);
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalStateException(otherwise);
        }
    }

    /** Starts {@code flotilla mirror} with these words, in which {@code kafka-1:9092} stands for the source. */
    Process start(String line) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("env", "FLOTILLA_BOOTSTRAP=" + target.bootstrap(), FLOTILLA, "mirror"));
        command.addAll(
                List.of(line.replace("kafka-1:9092", source.bootstrapServers()).split(" ")));
        return processes.start("mirror-" + command.get(4), command);
    }

    Process startMirror(String topics) throws IOException {
        return start("run --from kafka-1:9092 --refresh 1s --topics " + topics);
    }

    /** Runs a command to its end, and returns its output. */
    String run(int exitCode, String line) throws IOException {
        Process process = start(line);
        String output = String.join("\n", processes.outputOf(process));
        require(
                process.exitValue() == exitCode,
                "mirror " + line + " exited with " + process.exitValue() + ":\n" + output);
        return output;
    }

    /** Returns the commands of the manual's block with this mark, without {@code flotilla mirror}. */
    static List<String> block(String mark) throws IOException {
        Matcher block = Pattern.compile("(?ms)^```sh " + mark + "\n(.*?)^```$").matcher(Files.readString(PAGE));
        require(block.find(), PAGE + " has no block " + mark);
        return block.group(1)
                .lines()
                .map(line -> line.replaceFirst("^flotilla mirror ", ""))
                .toList();
    }

    /** Runs a block of the manual, and prints it with its output. */
    void follow(String mark) throws IOException {
        for (String line : block(mark)) {
            System.out.println("$ flotilla mirror " + line + "\n" + run(0, line));
        }
    }

    void kill(Process process) throws IOException {
        processes.outputOf(process.destroyForcibly());
    }

    Optional<MirrorAdmin.Topic> status(String topic) {
        return target.client().mirrors().status().topics().stream()
                .filter(each -> each.name().equals(topic))
                .findFirst();
    }

    /** Waits until a partition of a topic has stopped for a reason that contains this text. */
    void awaitStopped(String topic, String text) {
        processes.await(
                topic + " to stop with '" + text + "'",
                () -> status(topic).flatMap(MirrorAdmin.Topic::progress).stream()
                        .flatMap(progress -> progress.stopped().stream())
                        .anyMatch(stopped -> stopped.reason().contains(text)));
        System.out.println(topic + " stopped: " + text);
    }

    /** Waits until Kafka's consumer reads the same from both sides, and returns the number of records. */
    long awaitSame(String topic) {
        AtomicReference<TopicContent> theirs = new AtomicReference<>();
        AtomicReference<TopicContent> ours = new AtomicReference<>();
        Awaiting.until(
                Duration.ofMinutes(3),
                "the same records in " + topic,
                () -> {
                    theirs.set(TopicContent.read(source, topic));
                    ours.set(TopicContent.read(target, topic));
                    return Objects.equals(theirs.get(), ours.get());
                },
                () -> "the source has " + theirs + ", and the target " + ours + "; " + status(topic));
        return Objects.requireNonNull(ours.get()).recordCount();
    }

    @Override
    public void close() {
        try (target) {
            processes.close();
        }
    }
}
