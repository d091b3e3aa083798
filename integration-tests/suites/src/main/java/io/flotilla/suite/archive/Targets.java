package io.flotilla.suite.archive;

import com.google.errorprone.annotations.FormatMethod;
import io.flotilla.simulation.storage.Violation;
import io.flotilla.suite.scenario.ProgressLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints measurements, and collects those that miss their targets. */
final class Targets {
    private final ProgressLog log;
    private final List<String> missed = new ArrayList<>();

    Targets(ProgressLog log) {
        this.log = log;
    }

    @FormatMethod
    void note(String format, Object... values) {
        log.print(String.format(Locale.ROOT, format, values));
    }

    void atLeast(String name, double value, double target) {
        check(name, value, value >= target, "at least " + target);
    }

    void atMost(String name, double value, double target) {
        check(name, value, value <= target, "at most " + target);
    }

    private void check(String name, double value, boolean met, String target) {
        note("%s=%.2f %s its target of %s", name, value, met ? "meets" : "misses", target);
        if (!met) {
            missed.add(name);
        }
    }

    /** @throws Violation if one was missed */
    String summary() {
        if (!missed.isEmpty()) {
            throw new Violation("missed " + missed);
        }
        return "";
    }
}
