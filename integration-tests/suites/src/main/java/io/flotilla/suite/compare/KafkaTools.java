package io.flotilla.suite.compare;

import io.flotilla.suite.checkout.Checkout;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs Kafka's performance tools in a separate process, on the class path of Kafka's release. The caller must close it;
 * otherwise a shutdown hook kills the process.
 */
final class KafkaTools implements AutoCloseable {
    private static final String PACKAGE = "org.apache.kafka.tools.";
    private static final String CONSUMER_TIMEOUT_MILLIS = "30000";
    private static final Pattern SENT =
            Pattern.compile("(\\d+) records sent, ([0-9.]+) records/sec .* (\\d+) ms 50th.* (\\d+) ms 99th.*");
    private static final Pattern ROUND_TRIP = Pattern.compile("Avg latency: ([0-9.]+) ms.* 99th = (\\d+)");

    /** Zero-based columns in the output of {@code ConsumerPerformance}. */
    private static final int RECORDS_READ = 4;

    private static final int RECORDS_PER_SECOND = 9;

    private final Path log;
    private final Process loop;
    private final PrintStream commands;
    private final BufferedReader reader;
    private final Thread killer;

    private KafkaTools(Path log, Process loop) {
        this.log = log;
        this.loop = loop;
        this.commands = new PrintStream(loop.getOutputStream(), true, StandardCharsets.UTF_8);
        this.reader = loop.inputReader(StandardCharsets.UTF_8);
        this.killer = new Thread(loop::destroyForcibly, "kill-kafka-tools");
        Runtime.getRuntime().addShutdownHook(killer);
    }

    /** @param log receives the tools' log output */
    static KafkaTools start(Path log) throws IOException {
        List<String> command = command(ToolLoop.class.getName());
        return new KafkaTools(
                log, new ProcessBuilder(command).redirectError(log.toFile()).start());
    }

    private static List<String> command(String mainClass) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-Duser.language=en", // fixes the number format
                "-cp",
                Checkout.kafkaLibraries().resolve("*") + ":" + ownClasses(),
                mainClass);
    }

    private static Path ownClasses() {
        try {
            return Path.of(ToolLoop.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Writes records at full speed and returns the acknowledged records per second. */
    double produce(BenchmarkTopic topic, WriteLoad writeLoad) throws IOException {
        Path values = Files.write(log.resolveSibling("values"), writeLoad.values());
        return Double.parseDouble(send(
                        topic,
                        writeLoad.records(),
                        "--payload-file " + values + " --throughput -1",
                        "batch.size=" + writeLoad.batchBytes() + " compression.type="
                                + (writeLoad.lz4() ? "lz4" : "none"))
                .group(2));
    }

    /** Sends records without lingering, round-robin over the partitions, and returns the acknowledgement latencies. */
    Map<Metric, Double> acknowledge(BenchmarkTopic topic, int records, int recordBytes, int perSecond)
            throws IOException {
        Matcher total = send(
                topic,
                records,
                "--record-size " + recordBytes + " --throughput " + perSecond,
                "linger.ms=0 partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner");
        return Map.of(Metric.P50, Double.valueOf(total.group(3)), Metric.P99, Double.valueOf(total.group(4)));
    }

    private Matcher send(BenchmarkTopic topic, int records, String options, String settings) throws IOException {
        List<String> output =
                run("ProducerPerformance", optionsOf(topic, records), options, "--command-property acks=all", settings);
        for (String line : output) {
            Matcher total = SENT.matcher(line);
            if (total.matches() && Integer.parseInt(total.group(1)) == records) {
                return total;
            }
        }
        throw new IOException("the producer did not send " + records + " records: " + output + ", see " + log);
    }

    /** Writes one record at a time and returns the latency until a consumer has received it. */
    Map<Metric, Double> endToEnd(BenchmarkTopic topic, int records, int recordBytes) throws IOException {
        List<String> output = run(
                "EndToEndLatency#execute",
                optionsOf(topic, records),
                "--producer-acks all --record-size " + recordBytes);
        Matcher total = ROUND_TRIP.matcher(String.join(" ", output));
        if (!total.find()) {
            throw new IOException("records did not go end to end: " + output + ", see " + log);
        }
        return Map.of(Metric.MEAN, Double.valueOf(total.group(1)), Metric.P99, Double.valueOf(total.group(2)));
    }

    private static String optionsOf(BenchmarkTopic topic, int records) {
        return "--bootstrap-server " + topic.system().servers() + " --topic " + topic.name() + " --num-records "
                + records;
    }

    /** Reads a topic from the beginning and returns the records per second, excluding the time to join the group. */
    double consume(String servers, String topic, int records) throws IOException {
        List<String> output = run(
                "ConsumerPerformance",
                "--bootstrap-server",
                servers,
                "--topic",
                topic,
                "--num-records",
                Integer.toString(records),
                "--timeout",
                CONSUMER_TIMEOUT_MILLIS,
                "--hide-header");
        for (String line : output) {
            String[] columns = line.split(", ", -1);
            if (columns.length > RECORDS_PER_SECOND && Integer.parseInt(columns[RECORDS_READ]) >= records) {
                return Double.parseDouble(columns[RECORDS_PER_SECOND]);
            }
        }
        throw new IOException("the consumer did not read " + records + " records: " + output + ", see " + log);
    }

    private List<String> run(String tool, String... arguments) throws IOException {
        commands.println(PACKAGE + tool + " " + String.join(" ", arguments));
        List<String> output = new ArrayList<>();
        for (String line = reader.readLine(); !ToolLoop.DONE.equals(line); line = reader.readLine()) {
            if (line == null) {
                throw new IOException(tool + " failed: " + output + "\n" + Files.readString(log));
            }
            output.add(line);
        }
        return output;
    }

    @Override
    public void close() {
        loop.destroyForcibly();
        try {
            Runtime.getRuntime().removeShutdownHook(killer);
        } catch (IllegalStateException alreadyEnding) {
            // The JVM is shutting down and runs the hook.
        }
    }
}
