package io.flotilla.suite.bitrot;

import java.util.Arrays;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts damaged places by kind of file, mutation and outcome. */
final class OutcomeCounts {
    private final SortedMap<String, SortedMap<DamageOutcome, Integer>> rows = new TreeMap<>();

    void add(String kind, String mutation, DamageOutcome damageOutcome) {
        String row = String.format(Locale.ROOT, "%-32s %-9s", kind, mutation);
        rows.computeIfAbsent(row, none -> new TreeMap<>()).merge(damageOutcome, 1, Integer::sum);
    }

    int count(DamageOutcome damageOutcome) {
        return rows.values().stream()
                .mapToInt(row -> row.getOrDefault(damageOutcome, 0))
                .sum();
    }

    int places() {
        return Arrays.stream(DamageOutcome.values()).mapToInt(this::count).sum();
    }

    int healthy() {
        return Arrays.stream(DamageOutcome.values())
                .filter(DamageOutcome::isHealthy)
                .mapToInt(this::count)
                .sum();
    }

    /** Formats a table with a header and one line per kind of file and mutation. */
    @Override
    public String toString() {
        String head = String.format(Locale.ROOT, "%-32s %-9s", "FILE", "MUTATION")
                + Arrays.stream(DamageOutcome.values())
                        .map(damageOutcome -> String.format(Locale.ROOT, " %9s", damageOutcome.name()))
                        .collect(Collectors.joining());
        String body = rows.entrySet().stream()
                .map(row -> row.getKey() + counts(row.getValue()))
                .collect(Collectors.joining("\n"));
        return head + "\n" + body;
    }

    private static String counts(SortedMap<DamageOutcome, Integer> row) {
        return Arrays.stream(DamageOutcome.values())
                .map(damageOutcome -> String.format(
                        Locale.ROOT,
                        " %9s",
                        row.containsKey(damageOutcome) ? row.get(damageOutcome).toString() : "-"))
                .collect(Collectors.joining());
    }
}
