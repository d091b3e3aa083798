package io.flotilla.console.monitor;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The recent values of each series, and their means over the last day, in memory. A series takes 4 KB.
 *
 * <p>Threading: safe for all threads.
 */
public final class History {
    static final int SAMPLES = 720;
    static final int STEPS = 288;
    static final Duration STEP = Duration.ofMinutes(5);
    static final int SERIES_MAX = 8_000;

    /** What a series describes. */
    public enum Scope {
        CLUSTER,
        BROKER,
        TOPIC,
        GROUP
    }

    /** What a series measures. Traffic is per second, and latency is in milliseconds. */
    public enum Metric {
        BYTES_IN,
        BYTES_OUT,
        RECORDS_IN,
        LATENCY_P50,
        LATENCY_P99,
        SIZE,
        LAG_RECORDS,
        LAG_SECONDS
    }

    /** The periods that can be read. */
    public enum Range {
        RECENT,
        DAY
    }

    record Key(Scope scope, String name, Metric metric) {}

    /**
     * The series of one subject, oldest first.
     *
     * @param series one value for each time, empty where it is unknown
     */
    public record Chart(List<Instant> times, Map<Metric, List<Optional<Float>>> series) {}

    private static final class Series {
        final float[] samples = unknown(SAMPLES);
        final float[] means = unknown(STEPS);
        double stepSum;
        int stepCount;

        private static float[] unknown(int length) {
            float[] values = new float[length];
            Arrays.fill(values, Float.NaN);
            return values;
        }
    }

    @GuardedBy("this")
    private final Map<Key, Series> series = new HashMap<>();

    @GuardedBy("this")
    private final long[] sampleMillis = new long[SAMPLES];

    @GuardedBy("this")
    private long sampleCount;

    @GuardedBy("this")
    private long firstMillis;

    /**
     * Adds one sample. The series that it lacks are dropped.
     *
     * @param values NaN for a gap
     */
    synchronized void add(Instant at, Map<Key, Double> values) {
        long millis = at.toEpochMilli();
        if (sampleCount == 0 || millis <= lastMillis()) { // the wall clock was set back
            series.clear();
            sampleCount = 0;
            firstMillis = millis;
        }
        long step = stepOf(millis);
        long previousStep = sampleCount == 0 ? step : stepOf(lastMillis());
        int slot = (int) (sampleCount++ % SAMPLES);
        sampleMillis[slot] = millis;
        series.keySet().retainAll(values.keySet());
        for (Map.Entry<Key, Double> value : values.entrySet()) {
            Series known = series.size() < SERIES_MAX
                    ? series.computeIfAbsent(value.getKey(), key -> new Series())
                    : series.get(value.getKey());
            if (known != null) {
                known.samples[slot] = value.getValue().floatValue();
                addToMean(known, previousStep, step, value.getValue());
            }
        }
    }

    private static void addToMean(Series known, long previousStep, long step, double value) {
        for (long begun = Math.max(previousStep + 1, step - STEPS + 1); begun <= step; begun++) {
            known.means[(int) (begun % STEPS)] = Float.NaN;
            known.stepSum = 0;
            known.stepCount = 0;
        }
        if (!Double.isNaN(value)) {
            known.stepSum += value;
            known.means[(int) (step % STEPS)] = (float) (known.stepSum / ++known.stepCount);
        }
    }

    @GuardedBy("this")
    private long lastMillis() {
        return sampleMillis[(int) ((sampleCount - 1) % SAMPLES)];
    }

    private static long stepOf(long millis) {
        return millis / STEP.toMillis();
    }

    /** Returns a subject's series, each with at most {@code pointsMax} of its latest values. */
    public synchronized Chart read(Scope scope, String name, Range range, int pointsMax) {
        if (sampleCount == 0) {
            return new Chart(List.of(), Map.of());
        }
        boolean recent = range == Range.RECENT;
        int capacity = recent ? SAMPLES : STEPS;
        long end = recent ? sampleCount : stepOf(lastMillis()) + 1;
        long begin = Math.max(recent ? 0 : stepOf(firstMillis), end - Math.min(capacity, pointsMax));
        List<Instant> times = new ArrayList<>();
        for (long point = begin; point < end; point++) {
            times.add(Instant.ofEpochMilli(recent ? sampleMillis[(int) (point % capacity)] : point * STEP.toMillis()));
        }
        Map<Metric, List<Optional<Float>>> values = new EnumMap<>(Metric.class);
        for (Metric metric : Metric.values()) {
            Series known = series.get(new Key(scope, name, metric));
            if (known != null) {
                float[] ring = recent ? known.samples : known.means;
                values.put(
                        metric,
                        LongStream.range(begin, end)
                                .mapToObj(point -> Optional.of(ring[(int) (point % capacity)])
                                        .filter(value -> !value.isNaN()))
                                .toList());
            }
        }
        return new Chart(times, values);
    }
}
