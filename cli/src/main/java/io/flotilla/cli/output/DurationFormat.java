package io.flotilla.cli.output;

import java.time.Duration;
import java.util.Locale;

/** Formats durations for people. */
public final class DurationFormat {
    private DurationFormat() {}

    /** Formats whole seconds in a form that the command line also reads, such as {@code 26h3m}. */
    public static String text(Duration time) {
        return Duration.ofSeconds(time.toSeconds()).toString().substring(2).toLowerCase(Locale.ROOT);
    }
}
