package io.flotilla.benchmarks;

import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The options that set the warm-up time and the length and number of measured repetitions. */
final class Repetitions {
    /** Runs for the given time and adds its results to a row. */
    interface Load {
        void run(Duration time, ResultTable.Row row) throws IOException;
    }

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "Warm-up time before each row; default ${DEFAULT-VALUE}.")
    private int warmUpSeconds;

    @Option(names = "--seconds", description = "Length of each repetition in seconds; default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(names = "--repetitions", description = "Number of repetitions for each row; default ${DEFAULT-VALUE}.")
    private int repetitions;

    /** Sets a benchmark's defaults for the options. */
    Repetitions(int warmUpSeconds, int seconds, int repetitions) {
        this.warmUpSeconds = warmUpSeconds;
        this.seconds = seconds;
        this.repetitions = repetitions;
    }

    void measure(ResultTable.Row row, Load load) throws IOException {
        if (repetitions < 1) {
            throw new IllegalArgumentException("--repetitions " + repetitions + " measures nothing; give 1 or more");
        }
        load.run(Duration.ofSeconds(warmUpSeconds), new ResultTable.Row());
        for (int i = 0; i < repetitions; i++) {
            load.run(Duration.ofSeconds(seconds), row);
        }
    }

    /** Returns the footnote that describes the method, for a table with ranges. */
    String withRanges() {
        return "median (min-max) of " + repetitions + " repetitions of " + times();
    }

    /** Returns the footnote for a table without ranges. */
    String withoutRanges() {
        return (repetitions == 1 ? "" : "median of " + repetitions + " repetitions of ") + times();
    }

    private String times() {
        return seconds + " s after " + warmUpSeconds + " s of warm-up";
    }
}
