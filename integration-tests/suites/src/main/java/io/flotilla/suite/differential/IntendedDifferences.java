package io.flotilla.suite.differential;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The reviewed list of intended differences. Each line is {@code request | field | reason}, where {@code *} matches any
 * text. A line that starts with a tilde is for a field in which Kafka's own response varies.
 */
final class IntendedDifferences {
    private static final String FILE = "intended-differences.txt";
    private static final int COLUMNS = 3;
    private static final String INTERMITTENT = "~";

    /** One line of the list. */
    private record Entry(String line, Pattern request, Pattern field) {
        static Entry of(String line) {
            String[] columns = line.split("\\|", -1);
            if (columns.length != COLUMNS || columns[2].isBlank()) {
                throw new IllegalStateException(FILE + " has '" + line + "'; write request | field | reason");
            }
            return new Entry(line, pattern(columns[0].replace(INTERMITTENT, "")), pattern(columns[1]));
        }

        private static Pattern pattern(String text) {
            return Pattern.compile("\\Q" + text.strip().replace("*", "\\E.*\\Q") + "\\E");
        }

        boolean covers(Difference difference) {
            return request.matcher(difference.request()).matches()
                    && field.matcher(difference.field()).matches();
        }
    }

    private final List<Entry> entries;
    private final Set<Entry> used = new HashSet<>();

    private IntendedDifferences(List<Entry> entries) {
        this.entries = entries;
    }

    static IntendedDifferences read() {
        try (InputStream file = Objects.requireNonNull(IntendedDifferences.class.getResourceAsStream(FILE), FILE)) {
            return of(new String(file.readAllBytes(), StandardCharsets.UTF_8).lines());
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot read " + FILE, failure);
        }
    }

    /** @param lines empty lines and lines that start with # are ignored */
    static IntendedDifferences of(Stream<String> lines) {
        return new IntendedDifferences(lines.filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Entry::of)
                .toList());
    }

    boolean covers(Difference difference) {
        List<Entry> covering =
                entries.stream().filter(entry -> entry.covers(difference)).toList();
        used.addAll(covering);
        return !covering.isEmpty();
    }

    /** Returns the lines that matched nothing. They are obsolete and could hide a future bug. */
    List<String> unused() {
        return entries.stream()
                .filter(entry -> !used.contains(entry))
                .map(Entry::line)
                .filter(line -> !line.startsWith(INTERMITTENT))
                .toList();
    }
}
