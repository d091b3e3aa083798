package io.flotilla.chaos.run;

import io.flotilla.chaos.check.cluster.ProcessCheck;
import java.util.List;

/** Recognizes lines that a broker must never log, except for those that {@link ProcessCheck} allows. */
final class ForbiddenLogLines {
    private static final List<String> FORBIDDEN = List.of(
            "Exception in thread",
            "ended with an internal error",
            "ended by an error of its own", // the wording of brokers up to 0.3.0
            ProcessCheck.OUT_OF_MEMORY,
            ProcessCheck.WATCHDOG_EXIT,
            "A fatal error has been detected by the Java Runtime Environment",
            "hs_err_pid",
            "gap between entries",
            "Corruption: ",
            ProcessCheck.DAMAGED_ENTRY);

    private ForbiddenLogLines() {}

    static boolean matches(String line) {
        return FORBIDDEN.stream().anyMatch(line::contains)
                || ProcessCheck.HISTORY_CONFLICTS.stream().anyMatch(line::contains);
    }
}
