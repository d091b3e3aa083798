package io.flotilla.broker.metrics;

import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A latency histogram with fixed buckets.
 *
 * <p>{@link #record} searches 16 bounds and updates two uncontended adders, which takes tens of nanoseconds and allocates
 * nothing.
 *
 * <p>Threading: safe for all threads. A concurrent read may see a value in the counts but not yet in the sum.
 */
final class LatencyHistogram {
    private static final double NANOS_PER_SECOND = 1e9;

    /** From a page cache hit to a client's timeout. */
    private static final long[] BOUNDS_MICROS = {
        100,
        250,
        500,
        1_000,
        2_500,
        5_000,
        10_000,
        25_000,
        50_000,
        100_000,
        250_000,
        500_000,
        1_000_000,
        2_500_000,
        5_000_000,
        10_000_000
    };

    private static final long[] BOUNDS_NANOS =
            LongStream.of(BOUNDS_MICROS).map(micros -> 1_000 * micros).toArray();

    private final LongAdder[] counts =
            Stream.generate(LongAdder::new).limit(BOUNDS_NANOS.length + 1L).toArray(LongAdder[]::new);
    private final LongAdder nanos = new LongAdder();

    /** @param took in nanoseconds; a negative value counts as 0 */
    void record(long took) {
        long duration = Math.max(0, took);
        int bucket = 0;
        while (bucket < BOUNDS_NANOS.length && duration > BOUNDS_NANOS[bucket]) {
            bucket++;
        }
        counts[bucket].increment();
        nanos.add(duration);
    }

    /** Upper bounds of the {@link #counts}, in seconds; the last one is infinite. */
    static double[] boundsSeconds() {
        double[] bounds = new double[BOUNDS_NANOS.length + 1];
        for (int i = 0; i < BOUNDS_NANOS.length; i++) {
            bounds[i] = BOUNDS_NANOS[i] / NANOS_PER_SECOND;
        }
        bounds[BOUNDS_NANOS.length] = Double.POSITIVE_INFINITY;
        return bounds;
    }

    /** Returns each bucket's count, not cumulative. */
    long[] counts() {
        return Stream.of(counts).mapToLong(LongAdder::sum).toArray();
    }

    double sumSeconds() {
        return nanos.sum() / NANOS_PER_SECOND;
    }
}
