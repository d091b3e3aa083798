package io.flotilla.benchmarks;

import java.util.Arrays;
import java.util.Locale;

/** The median, minimum and maximum of a few repetitions. */
record MedianRange(double median, double min, double max) {
    /**
     * @param values at least one
     */
    static MedianRange of(double... values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int middle = sorted.length / 2;
        double median = sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
        return new MedianRange(median, sorted[0], sorted[sorted.length - 1]);
    }

    /** Formats as {@code 12.3 (11.0-14.1)}, with {@code digits} decimal places. */
    String format(int digits) {
        String number = "%,." + digits + "f";
        return String.format(Locale.ROOT, number + " (" + number + "-" + number + ")", median, min, max);
    }

    /** Like {@link #format}, but omits the range if the minimum equals the maximum. */
    String formatBriefly(int digits) {
        return min < max ? format(digits) : String.format(Locale.ROOT, "%,." + digits + "f", median);
    }
}
