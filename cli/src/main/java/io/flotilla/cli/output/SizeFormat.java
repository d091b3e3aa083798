package io.flotilla.cli.output;

import java.util.Locale;

/** Formats a number of bytes for people: {@code 512 B}, {@code 1.5 GiB}. */
public final class SizeFormat {
    private static final String UNITS = "KMGTPE";
    private static final int UNIT_BITS = 10;

    private SizeFormat() {}

    public static String text(long bytes) {
        int power = bytes <= 0 ? 0 : (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes)) / UNIT_BITS;
        return power == 0
                ? bytes + " B"
                : String.format(
                        Locale.ROOT,
                        "%.1f %ciB",
                        (double) bytes / (1L << (power * UNIT_BITS)),
                        UNITS.charAt(power - 1));
    }
}
