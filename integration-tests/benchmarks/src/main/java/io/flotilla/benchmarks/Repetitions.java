package io.flotilla.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that set the warm-up time and the length and number of measured repetitions. */
public final class Repetitions {
    /** Runs for the given time and adds its results to a row. */
    public interface Load {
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
    public Repetitions(int warmUpSeconds, int seconds, int repetitions) {
        this.warmUpSeconds = warmUpSeconds;
        this.seconds = seconds;
        this.repetitions = repetitions;
    }

    public void measure(ResultTable.Row row, Load load) throws IOException {
        interleave(Map.of(row, load));
    }

    /** Runs the loads alternately, in the map's order, so that other activity on the machine affects them equally. */
    public void interleave(Map<ResultTable.Row, Load> loads) throws IOException {
        if (repetitions < 1) {
            throw new IllegalArgumentException("--repetitions " + repetitions + " measures nothing; give 1 or more");
        }
        for (Load load : loads.values()) {
            load.run(Duration.ofSeconds(warmUpSeconds), new ResultTable.Row());
        }
        for (int i = 0; i < repetitions; i++) {
            for (Map.Entry<ResultTable.Row, Load> load : loads.entrySet()) {
                load.getValue().run(length(), load.getKey());
            }
        }
    }

    public Duration length() {
        return Duration.ofSeconds(seconds);
    }

    /** Returns the footnote that describes the method, for a table with ranges. */
    public String withRanges() {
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
