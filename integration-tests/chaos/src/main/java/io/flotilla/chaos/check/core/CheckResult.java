package io.flotilla.chaos.check.core;

import java.util.List;

/**
 * The result of one check.
 *
 * @param violations the number of violations
 * @param examples at most {@link #EXAMPLES_MAX} violations, each with its operations, offsets, brokers and the faults
 *     that were active
 * @param note what was checked and what could not be; may be empty
 */
public record CheckResult(CheckId id, Status status, long violations, List<String> examples, String note) {
    public static final int EXAMPLES_MAX = 32;

    public CheckResult {
        examples = List.copyOf(examples);
    }

    /** The outcome of a check. */
    public enum Status {
        VALID,
        INVALID,
        /**
         * The check cannot decide, because part of the history is missing or the search took too long. This does not
         * pass.
         */
        UNKNOWN,
        /** The history contains nothing that the check applies to. */
        SKIPPED
    }
}
