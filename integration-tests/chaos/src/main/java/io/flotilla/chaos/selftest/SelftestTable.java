package io.flotilla.chaos.selftest;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.mutation.HistoryMutations;
import io.flotilla.chaos.inject.InjectedBug;
import io.flotilla.chaos.selftest.Trial.Result;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The results of a selftest: how often each bug was found, how often a clean run raised an alarm, and how the mutated
 * histories were checked.
 *
 * @param bugs a row for each bug that had a trial
 * @param clean the trials without a bug
 * @param mutations the results for the mutated histories
 */
public record SelftestTable(List<Row> bugs, Row clean, List<HistoryMutations.Row> mutations) {
    /** The share of a bug's runs in which it must be found. */
    public static final double DETECTION_MIN = 0.95;

    public SelftestTable {
        bugs = List.copyOf(bugs);
        mutations = List.copyOf(mutations);
    }

    /**
     * Trials of one kind.
     *
     * @param name the bug's name, or {@code clean}
     * @param counts by result
     * @param found  how often each check found something
     */
    public record Row(String name, String description, Map<Result, Integer> counts, SortedMap<CheckId, Integer> found) {
        int of(Result result) {
            return counts.getOrDefault(result, 0);
        }

        /** Counts the trials that ran to completion. */
        public int trials() {
            return counts.values().stream().mapToInt(Integer::intValue).sum() - of(Result.BROKEN);
        }

        /** Counts the bugs that were found or, for clean runs, the alarms. */
        public int positive() {
            return of(Result.CAUGHT) + of(Result.ALARM);
        }

        /** Returns the share of positive trials among all, including the broken ones. */
        public double share() {
            return trials() == 0 ? 0 : (double) positive() / (trials() + of(Result.BROKEN));
        }
    }

    /** Counts trials; of those with the same name the last one. */
    static SelftestTable of(List<Trial> all, List<HistoryMutations.Row> mutations) {
        Map<String, Trial> last = new TreeMap<>();
        all.forEach(trial -> last.put(trial.name(), trial));
        List<Row> rows = new ArrayList<>();
        for (InjectedBug injectedBug : InjectedBug.values()) {
            List<Trial> own = last.values().stream()
                    .filter(trial -> trial.injected() && trial.scenario() == injectedBug)
                    .toList();
            if (!own.isEmpty()) {
                rows.add(row(injectedBug.name(), injectedBug.description(), own));
            }
        }
        List<Trial> clean =
                last.values().stream().filter(trial -> !trial.injected()).toList();
        return new SelftestTable(rows, row("clean", "no bug is injected", clean), mutations);
    }

    private static Row row(String name, String meaning, List<Trial> trials) {
        Map<Result, Integer> counts = new EnumMap<>(Result.class);
        SortedMap<CheckId, Integer> found = new TreeMap<>();
        for (Trial trial : trials) {
            counts.merge(trial.result(), 1, Integer::sum);
            trial.violated().forEach(id -> found.merge(id, 1, Integer::sum));
        }
        return new Row(name, meaning, counts, found);
    }

    /**
     * Returns whether every bug was found often enough, every clean run completed without an alarm, and every mutation
     * was detected.
     */
    public boolean passes() {
        return clean.positive() == 0
                && clean.of(Result.BROKEN) == 0
                && mutations.stream().allMatch(HistoryMutations.Row::isCorrect)
                && bugs.stream().allMatch(row -> row.trials() > 0 && row.share() >= DETECTION_MIN);
    }

    /** Formats a line for each mutation and each bug, one for the clean runs, and the verdict. */
    public String toText() {
        StringBuilder text = new StringBuilder();
        mutations.forEach(row -> text.append(row).append('\n'));
        for (Row row : bugs) {
            text.append(line(row, "caught"));
        }
        text.append(line(clean, "alarms"));
        return text.append(passes() ? "the selftest passes\n" : "the selftest does not pass\n")
                .toString();
    }

    private static String line(Row row, String positive) {
        StringBuilder line = new StringBuilder(
                String.format(Locale.ROOT, "%-6s %s %d of %d", row.name(), positive, row.positive(), row.trials()));
        for (Result result : List.of(Result.UNPLANTED, Result.BROKEN)) {
            if (row.of(result) > 0) {
                line.append(", ")
                        .append(result.name().toLowerCase(Locale.ROOT))
                        .append(' ')
                        .append(row.of(result));
            }
        }
        return line.append("  ")
                .append(row.found())
                .append("  ")
                .append(row.description())
                .append('\n')
                .toString();
    }
}
