package io.flotilla.simulation.year;

import io.flotilla.simulation.storage.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The samples of one size, taken at equal intervals. */
final class SizeSeries {
    private final String name;
    private final Duration warmUp;
    private final long slack;
    private final List<Long> samples = new ArrayList<>();

    /**
     * @param warmUp the uptime after which the size has reached its level
     * @param slack growth that is too small to tell from noise
     */
    SizeSeries(String name, Duration warmUp, long slack) {
        this.name = name;
        this.warmUp = warmUp;
        this.slack = slack;
    }

    void add(long size) {
        samples.add(size);
    }

    /** Tells whether a run is long enough to show the level in its first half. */
    boolean isConclusiveAfter(Duration uptime) {
        return samples.size() >= 4 && warmUp.multipliedBy(2).compareTo(uptime) <= 0;
    }

    /**
     * Requires that the mean of the last quarter is at most a tenth above the peak of the first half. A size that grows steadily from
     * nothing is three quarters above it, while a size that rises and falls stays below.
     */
    void requireLevel() {
        if (lateMean() > earlyPeak() + earlyPeak() / 10 + slack) {
            throw new Violation("growing: " + name + " was at most " + earlyPeak()
                    + " in the first half of the run, and " + lateMean() + " on average in its last quarter");
        }
    }

    private long earlyPeak() {
        return samples.stream().limit(samples.size() / 2).reduce(0L, Math::max);
    }

    private long lateMean() {
        int count = samples.size() / 4;
        return samples.stream().skip(samples.size() - count).reduce(0L, Long::sum) / count;
    }

    /** Returns a line with the two figures that {@link #requireLevel} compares. */
    String summary() {
        return String.format(Locale.ROOT, "%-40s early_peak=%-9d late_mean=%d", name, earlyPeak(), lateMean());
    }
}
