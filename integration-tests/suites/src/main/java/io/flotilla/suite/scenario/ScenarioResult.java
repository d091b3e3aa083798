package io.flotilla.suite.scenario;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.history.SendStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of one scenario run.
 *
 * @param violated the checks that failed
 * @param problems reported by the checker, the run and the scenario; empty if the run passed
 * @param sends what the producers observed
 * @param counters the checker's counters, by name
 */
public record ScenarioResult(
        Set<CheckId> violated, List<String> problems, SendStatistics sends, Map<String, Long> counters) {
    public boolean passed() {
        return problems.isEmpty();
    }

    /**
     * Returns the end of the verdict line: empty if the run passed, otherwise the violated checks or the first problem.
     */
    public String cause() {
        return passed() ? "" : " cause=" + (violated.isEmpty() ? problems.get(0) : violated);
    }

    /** Counts the records that readers have polled. */
    public long read() {
        return counters.getOrDefault("records polled", 0L);
    }
}
