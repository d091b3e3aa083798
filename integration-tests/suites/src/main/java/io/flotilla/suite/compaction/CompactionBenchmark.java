package io.flotilla.suite.compaction;

import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.Brokers;
import io.flotilla.suite.kafka.TextClient;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Fills one partition on one broker, enables compaction, and measures it from outside the process, in the same way for
 * Kafka and Flotilla.
 */
final class CompactionBenchmark {
    static final String HEAD =
            "| | Seconds | CPU seconds | Resident MiB before | at most | Log MiB before | at most | after |\n|---|--:|--:|--:|--:|--:|--:|--:|";

    private static final String TOPIC = "keys";
    private static final String FILLING = "v".repeat(92);
    private static final int MIB_BITS = 20;

    private final Brokers broker;
    private final File directory;
    private long residentMax;
    private long diskMax;

    /** @param directory contains the partition's files and little else */
    CompactionBenchmark(Brokers broker, Path directory) {
        this.broker = broker;
        this.directory = directory.toFile();
    }

    /** Runs the benchmark and returns its row of the result table. */
    String run(String name, int records, int keys) {
        try (TextClient client = new TextClient(broker)) {
            Map<String, String> model = fill(client, records, keys);
            long residentBefore = resident();
            long diskBefore = logBytes();
            diskMax = diskBefore;
            long bytesLeftMax = diskBefore / records * keys * 3 / 2;
            Duration cpuBefore = cpu();
            long beganNanos = System.nanoTime();
            client.set(TOPIC, "cleanup.policy", "compact");
            Awaiting.until(
                    Duration.ofMinutes(10),
                    name + " to compact",
                    () -> sample() < bytesLeftMax,
                    () -> sample() + " bytes are left");
            String row = String.format(
                    Locale.ROOT,
                    "| %s | %.1f | %.1f | %d | %d | %d | %d | %d |",
                    name,
                    (System.nanoTime() - beganNanos) / 1e9,
                    cpu().minus(cpuBefore).toMillis() / 1e3,
                    residentBefore >> MIB_BITS,
                    residentMax >> MIB_BITS,
                    diskBefore >> MIB_BITS,
                    diskMax >> MIB_BITS,
                    sample() >> MIB_BITS);
            Map<String, String> read = new HashMap<>();
            client.read(TOPIC).forEach(record -> read.put(record.key(), record.value()));
            if (!read.equals(model)) {
                throw new IllegalStateException(name + " has not kept the newest record of each key");
            }
            return row;
        }
    }

    private Map<String, String> fill(TextClient client, int records, int keys) {
        client.create(
                TOPIC, 1, Map.of("segment.bytes", Integer.toString(128 << MIB_BITS), "file.delete.delay.ms", "0"));
        SplittableRandom random = new SplittableRandom(1);
        Map<String, String> model = new HashMap<>();
        for (int number = 0; number < records; number++) {
            String key = new UUID(0, random.nextInt(keys)).toString();
            String value = number + FILLING;
            client.send(TOPIC, key, value);
            model.put(key, value);
        }
        client.flush();
        client.set(TOPIC, "segment.ms", "1");
        model.put("end", "");
        Awaiting.until(
                Duration.ofMinutes(1),
                "the last segment to end",
                () -> {
                    client.send(TOPIC, "end", ""); // Kafka rolls a segment only on an append
                    client.flush();
                    return filesIn(directory)
                            .map(File::getName)
                            .anyMatch(file ->
                                    file.matches("\\d{20}\\.log") && Long.parseLong(file.substring(0, 20)) >= records);
                },
                directory::toString);
        return model;
    }

    private long sample() {
        long bytes = logBytes();
        diskMax = Math.max(diskMax, bytes);
        residentMax = Math.max(residentMax, resident());
        return bytes;
    }

    private long logBytes() {
        return filesIn(directory)
                .filter(file -> file.getName().contains(".log"))
                .mapToLong(File::length)
                .sum();
    }

    private static Stream<File> filesIn(File place) {
        File[] inside = place.listFiles();
        return inside == null ? Stream.of(place) : Stream.of(inside).flatMap(CompactionBenchmark::filesIn);
    }

    private Duration cpu() {
        return ProcessHandle.of(broker.pid(1))
                .orElseThrow()
                .info()
                .totalCpuDuration()
                .orElseThrow();
    }

    private long resident() {
        try (Stream<String> lines = Files.lines(Path.of("/proc", Long.toString(broker.pid(1)), "status"))) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                    .sum();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
