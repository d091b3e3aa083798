package io.flotilla.benchmarks;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * A latency histogram with three significant digits and a maximum of two minutes.
 *
 * <p>Threading: thread-safe.
 */
public final class Latencies {
    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final int DIGITS = 3;

    private final Histogram histogram = new ConcurrentHistogram(LONGEST_NANOS, DIGITS);

    public void add(long nanos) {
        histogram.recordValue(Math.min(Math.max(0, nanos), LONGEST_NANOS));
    }

    public long count() {
        return histogram.getTotalCount();
    }

    /** Returns the latency at a percentile, or NaN if nothing was recorded. */
    public double millis(double percentile) {
        return count() == 0 ? Double.NaN : histogram.getValueAtPercentile(percentile) / 1e6;
    }

    /** Adds the median and the 99th percentile to a row. */
    public ResultTable.Row addTo(ResultTable.Row row, int digits) {
        return row.add("P50 MS", digits, millis(50)).add("P99 MS", digits, millis(99));
    }
}
