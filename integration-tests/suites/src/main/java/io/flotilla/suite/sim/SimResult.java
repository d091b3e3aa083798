package io.flotilla.suite.sim;

import java.time.Duration;
import java.util.List;

/**
 * The result of one simulation.
 *
 * @param acknowledged the number of acknowledged values
 * @param read the number of offsets read during the run
 * @param terms the number of terms in which a write was acknowledged
 * @param recovery the time from healing until the partition accepted a write
 * @param took the total run time
 * @param violations empty if the run passed
 */
public record SimResult(
        SimPlan plan,
        int acknowledged,
        int read,
        int terms,
        Duration recovery,
        Duration took,
        List<String> violations) {
    public SimResult {
        violations = List.copyOf(violations);
    }

    public long seed() {
        return plan.seed();
    }

    public boolean passed() {
        return violations.isEmpty();
    }

    /** Formats the violations and the plan for a person to read. */
    public String report() {
        return "seed " + seed() + ":\n  " + String.join("\n  ", violations) + "\nin\n" + plan;
    }
}
