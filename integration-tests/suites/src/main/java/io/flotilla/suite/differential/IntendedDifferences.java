package io.flotilla.suite.differential;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The reviewed list of intended differences. The header of its file describes the format. */
final class IntendedDifferences {
    private static final String FILE = "intended-differences.txt";
    private static final int COLUMNS = 4;
    private static final String INTERMITTENT = "~";

    /** The two justifications of a difference. */
    enum Kind {
        /** No client behaves differently because of it. */
        HARMLESS,
        /** Users can encounter it, and the manual says so. */
        DOCUMENTED;

        boolean isStartedBy(String line) {
            return line.startsWith(name().toLowerCase(Locale.ROOT) + ": ");
        }
    }

    /** One pattern of the list, with the kind of the reason above it. */
    private record Entry(Kind kind, String line, List<Pattern> columns) {
        static Entry of(Kind kind, String line) {
            List<Pattern> columns = Stream.of(
                            line.replaceFirst("^" + INTERMITTENT, "").split("\\|", -1))
                    .map(text -> Pattern.compile("\\Q" + text.strip().replace("*", "\\E.*\\Q") + "\\E"))
                    .toList();
            if (columns.size() != COLUMNS) {
                throw new IllegalStateException(
                        FILE + " has '" + line + "'; write request | field | Kafka's value | Flotilla's value");
            }
            return new Entry(kind, line, columns);
        }

        boolean covers(Difference difference) {
            List<String> values =
                    List.of(difference.request(), difference.field(), difference.kafka(), difference.flotilla());
            return IntStream.range(0, COLUMNS)
                    .allMatch(i -> columns.get(i).matcher(values.get(i)).matches());
        }
    }

    private final List<Entry> entries;
    private final Set<Entry> used = new HashSet<>();

    private IntendedDifferences(List<Entry> entries) {
        this.entries = entries;
    }

    static IntendedDifferences read() {
        try (InputStream file = Objects.requireNonNull(IntendedDifferences.class.getResourceAsStream(FILE), FILE)) {
            return of(new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList());
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot read " + FILE, failure);
        }
    }

    static IntendedDifferences of(List<String> lines) {
        List<Entry> entries = new ArrayList<>();
        Optional<Kind> kind = Optional.empty();
        for (String line : lines) {
            if (line.isBlank() || line.strip().startsWith("#")) {
                continue;
            }
            if (!line.startsWith(" ")) {
                kind = Stream.of(Kind.values())
                        .filter(each -> each.isStartedBy(line))
                        .findFirst();
            }
            Kind current = kind.orElseThrow(() -> new IllegalStateException(
                    FILE + " has '" + line + "'; start with 'harmless: REASON' or 'documented: REASON'"));
            if (line.startsWith(" ")) {
                entries.add(Entry.of(current, line.strip()));
            }
        }
        return new IntendedDifferences(entries);
    }

    /** Returns empty if the difference is not intended. */
    Optional<Kind> kindOf(Difference difference) {
        List<Entry> covering =
                entries.stream().filter(entry -> entry.covers(difference)).toList();
        used.addAll(covering);
        return covering.stream().map(Entry::kind).findFirst();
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
