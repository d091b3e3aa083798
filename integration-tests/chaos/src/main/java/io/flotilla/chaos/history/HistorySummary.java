package io.flotilla.chaos.history;

import java.util.List;

/**
 * Describes how complete a history was when it was read.
 *
 * @param lines the number of lines that were read
 * @param truncatedFiles the files whose last line is truncated, each with the line number; later events are unknown
 * @param lateLines the number of lines that were too far out of order for the reader's window
 */
public record HistorySummary(long lines, List<String> truncatedFiles, long lateLines) {
    public HistorySummary {
        truncatedFiles = List.copyOf(truncatedFiles);
    }

    /** Whether every line was read, in the order of time. */
    public boolean isComplete() {
        return truncatedFiles.isEmpty() && lateLines == 0;
    }
}
