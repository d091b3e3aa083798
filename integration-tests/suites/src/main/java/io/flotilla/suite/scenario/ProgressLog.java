package io.flotilla.suite.scenario;

import java.util.Locale;

/** Prints the events of a run with the time since it started. */
public final class ProgressLog {
    private final String run;
    private final long startNanos = System.nanoTime();

    public ProgressLog(String run) {
        this.run = run;
    }

    public void print(String event) {
        System.out.printf(Locale.ROOT, "  %s [%6.1f s] %s%n", run, (System.nanoTime() - startNanos) / 1e9, event);
    }
}
