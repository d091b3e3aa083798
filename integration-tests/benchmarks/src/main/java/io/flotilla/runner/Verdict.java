package io.flotilla.runner;

/**
 * The result of a suite.
 *
 * @param details usually {@code name=value} pairs, and possibly empty; only the first line is kept
 */
public record Verdict(Status status, String details) {
    /** A suite is skipped if the machine lacks something that it needs. */
    public enum Status {
        PASS,
        FAIL,
        SKIPPED
    }

    public Verdict {
        details = details.lines().findFirst().orElse("").strip();
    }

    public static Verdict of(boolean passed, String details) {
        return new Verdict(passed ? Status.PASS : Status.FAIL, details);
    }

    public static Verdict passed(String details) {
        return of(true, details);
    }

    public static Verdict failed(String details) {
        return of(false, details);
    }

    public static Verdict skipped(String reason) {
        return new Verdict(Status.SKIPPED, reason);
    }
}
