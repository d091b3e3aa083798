package io.flotilla.cli.input;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Warns the user about input that may be a mistake. Each kind of anomaly is reported at its first occurrence, because
 * produced records cannot be taken back, and is counted for the summary.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class InputNotes {
    /**
     * A property of a line that may be a mistake, although the line is accepted unchanged.
     *
     * @param predicate the text after "line 7": what is unusual, its effect on the record, and what to do
     * @param inSummary the text after the number of such lines
     */
    record Anomaly(String predicate, String inSummary) {}

    private final PrintStream err;
    private final boolean quiet;
    private final Map<String, Long> counts = new LinkedHashMap<>();

    /** @param quiet whether to suppress all notes */
    public InputNotes(PrintStream err, boolean quiet) {
        this.err = err;
        this.quiet = quiet;
    }

    /** Prints a note about the whole input. */
    void report(String note) {
        if (!quiet) {
            err.print("note: " + note + "\n");
            err.flush();
        }
    }

    void count(Anomaly anomaly, long lineNumber) {
        if (count(anomaly.inSummary()) == 1) {
            report("line " + lineNumber + " " + anomaly.predicate());
        }
    }

    /** Counts a line for the summary without printing a note, and returns the new count. */
    synchronized long count(String inSummary) {
        return counts.merge(inSummary, 1L, Long::sum);
    }

    /**
     * Returns the counts as the suffix of a summary, such as {@code ; 2 without a key}; empty if nothing was counted.
     */
    public synchronized String summary() {
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(
                        Collectors.collectingAndThen(Collectors.joining(", "), all -> all.isEmpty() ? "" : "; " + all));
    }
}
