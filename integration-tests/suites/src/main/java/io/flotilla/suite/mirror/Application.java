package io.flotilla.suite.mirror;

import io.flotilla.suite.checkout.Checkout;
import io.flotilla.suite.kafka.TextClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The applications of {@code client/examples/systems} that move. Each turns the lines of {@code orders} into exactly one result each. */
enum Application {
    /** Exactly once, from its checkpoint. It writes to the cluster from which it reads. */
    FLINK,
    /** To files, from its checkpoint. */
    SPARK,
    /** Exactly once, with counts in a local store and its changelog. */
    STREAMS;

    private static final Pattern NUMBER = Pattern.compile("(?i)line-(\\d+)");

    /** The word that every line has. */
    static final String WORD = "order";

    List<String> command(String servers, Path directory) {
        String run = Checkout.resolve("client/examples/systems/run").toString();
        return switch (this) {
            case FLINK -> List.of(run, "flink", servers, "orders", "capitals", "flink-checkpoints");
            case SPARK ->
                List.of(
                        run,
                        "spark",
                        servers,
                        "orders",
                        directory.resolve("spark-out").toUri().toString(),
                        "spark-checkpoints");
            case STREAMS -> List.of(run, "streams", servers, "orders", "counts", "streams-state", "exactly_once_v2");
        };
    }

    /** Returns the numbers of the lines that it has processed, as often as it has processed each. */
    List<Integer> processed(TextClient cluster, Path directory) throws IOException {
        return switch (this) {
            case FLINK -> numbersIn(cluster.values("capitals"));
            case SPARK -> numbersIn(committedLines(directory.resolve("spark-out")));
            case STREAMS -> counted(cluster.values("counts"));
        };
    }

    static List<Integer> numbersIn(List<String> lines) {
        return lines.stream()
                .map(NUMBER::matcher)
                .filter(Matcher::find)
                .map(found -> Integer.valueOf(found.group(1)))
                .sorted()
                .toList();
    }

    /** Only the files that Spark's log names are part of its output. */
    private static List<String> committedLines(Path output) throws IOException {
        Path log = output.resolve("_spark_metadata");
        Set<String> files = new TreeSet<>();
        try (Stream<Path> entries = Files.isDirectory(log) ? Files.list(log) : Stream.of()) {
            for (Path entry : entries.filter(
                            file -> !file.getFileName().toString().startsWith("."))
                    .toList()) {
                Pattern.compile("part-[^\"]+")
                        .matcher(Files.readString(entry))
                        .results()
                        .forEach(name -> files.add(name.group()));
            }
        }
        List<String> lines = new ArrayList<>();
        for (String file : files) {
            lines.addAll(Files.readAllLines(output.resolve(file)));
        }
        return lines;
    }

    /** A line counts only if the count of the word that all lines have, which is the state that must move, agrees. */
    private static List<Integer> counted(List<String> updates) {
        Map<String, Integer> counts = new HashMap<>();
        updates.stream()
                .map(update -> update.split(" ", -1))
                .forEach(update -> counts.put(update[0], Integer.valueOf(update[1])));
        List<Integer> numbers = numbersIn(counts.entrySet().stream()
                .flatMap(word -> Collections.nCopies(word.getValue(), word.getKey()).stream())
                .toList());
        return counts.getOrDefault(WORD, 0) == numbers.size() ? numbers : List.of();
    }
}
