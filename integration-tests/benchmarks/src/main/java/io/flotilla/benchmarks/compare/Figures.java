package io.flotilla.benchmarks.compare;

import io.flotilla.benchmarks.Spread;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** This table gathers what was measured: a row for each load and measure, a column for each system. */
final class Figures {
    /** Rows are named by this. */
    record Row(String load, int partitions, Measure measure) {}

    private final List<String> systems;
    private final String peer;
    private final Map<Row, Map<String, List<Double>>> rows = new LinkedHashMap<>();

    /** @param peer the system by whose figures those of the others are divided */
    Figures(List<String> systems, String peer) {
        this.systems = List.copyOf(systems);
        this.peer = peer;
    }

    void add(Row row, String system, double value) {
        rows.computeIfAbsent(row, unused -> new LinkedHashMap<>())
                .computeIfAbsent(system, unused -> new ArrayList<>())
                .add(value);
    }

    private Optional<Spread> spread(Row row, String system) {
        return Optional.ofNullable(rows.getOrDefault(row, Map.of()).get(system))
                .map(values -> Spread.of(
                        values.stream().mapToDouble(Double::doubleValue).toArray()));
    }

    /** Returns a system's median over the peer's; empty if one is missing, or the peer's is 0. */
    Optional<Double> ratio(Row row, String system) {
        return spread(row, peer).filter(theirs -> theirs.median() > 0).flatMap(theirs -> spread(row, system)
                .map(own -> own.median() / theirs.median()));
    }

    List<String> markdown() {
        List<String> lines = new ArrayList<>();
        lines.add("| Load | Partitions | Measure | " + String.join(" | ", systems) + " |");
        lines.add("|---|---|---|" + "---|".repeat(systems.size()));
        for (Row row : rows.keySet()) {
            String cells = systems.stream().map(system -> cell(row, system)).collect(Collectors.joining(" | "));
            lines.add("| " + row.load() + " | " + row.partitions() + " | "
                    + row.measure().label() + " | " + cells + " |");
        }
        return lines;
    }

    private String cell(Row row, String system) {
        int digits = row.measure().digits();
        String figure = spread(row, system)
                .map(all -> all.min() < all.max()
                        ? all.format(digits)
                        : String.format(Locale.ROOT, "%,." + digits + "f", all.median()))
                .orElse("");
        return figure
                + ratio(row, system)
                        .filter(any -> !system.equals(peer))
                        .map(ratio -> String.format(Locale.ROOT, " ×%.2f", ratio))
                        .orElse("");
    }

    /** Returns an object for each load and system, with a field for each measure. */
    List<Map<String, Object>> json() {
        Map<List<Object>, Map<String, Object>> objects = new LinkedHashMap<>();
        rows.forEach((row, measured) -> measured.keySet().forEach(system -> {
            Map<String, Object> fields = objects.computeIfAbsent(
                    List.of(row.load(), row.partitions(), system), unused -> new LinkedHashMap<>());
            fields.put("load", row.load());
            fields.put("partitions", row.partitions());
            fields.put("system", system);
            Spread all = spread(row, system).orElseThrow();
            Map<String, Object> figure =
                    new TreeMap<>(Map.of("median", all.median(), "min", all.min(), "max", all.max()));
            ratio(row, system).ifPresent(ratio -> figure.put("ratio", ratio));
            fields.put(row.measure().field(), figure);
        }));
        return List.copyOf(objects.values());
    }
}
