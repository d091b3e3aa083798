package io.flotilla.suite.failover;

import io.flotilla.benchmarks.Latencies;
import io.flotilla.benchmarks.ResultTable;
import java.util.List;

/** The durations for which partitions were unavailable in the trials of one kind of fault. */
final class Outages {
    private final String fault;
    private final Latencies lasted = new Latencies();
    private int trials;
    private int missing;

    Outages(String fault) {
        this.fault = fault;
    }

    /**
     * Adds a trial.
     *
     * @param affected the number of partitions that the victim led
     * @param outages the outage in nanoseconds of each partition that recovered
     * @throws IllegalArgumentException if more partitions recovered than were affected
     */
    void add(int affected, List<Long> outages) {
        if (outages.size() > affected) {
            throw new IllegalArgumentException(
                    outages.size() + " partitions came back, " + affected + " were affected");
        }
        trials++;
        missing += affected - outages.size();
        outages.forEach(lasted::add);
    }

    int trials() {
        return trials;
    }

    /** Counts the partitions that lost their leader, including those that did not recover. */
    long affected() {
        return lasted.count() + missing;
    }

    /** Counts the partitions that did not recover in time. */
    int missing() {
        return missing;
    }

    private String millis(double percentile) {
        return ResultTable.decimal(lasted.millis(percentile), 0);
    }

    /** Formats the results for the verdict line: {@code kill_trials=50 kill_partitions=400 kill_p50_ms=1234 …}. */
    String figures() {
        return String.format(
                "%1$s_trials=%2$d %1$s_partitions=%3$d %1$s_p50_ms=%4$s %1$s_p99_ms=%5$s %1$s_max_ms=%6$s",
                fault, trials, affected(), millis(50), millis(99), millis(100));
    }

    static List<String> table(List<Outages> rows) {
        ResultTable resultTable = new ResultTable("TROUBLE", "TRIALS", "PARTITIONS");
        for (Outages one : rows) {
            ResultTable.Row row = resultTable.row(one.fault, one.trials, one.affected());
            one.lasted.addTo(row, 0).add("MAX MS", 0, one.lasted.millis(100));
        }
        return resultTable.lines();
    }
}
