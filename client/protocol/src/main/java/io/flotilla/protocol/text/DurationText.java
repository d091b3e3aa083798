package io.flotilla.protocol.text;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Parses durations: {@code 500ms}, {@code 90s}, {@code 10min}, {@code 1h30m}, {@code 1.5h}, {@code 7d}, {@code 2w} and
 * ISO 8601's {@code PT90S}. A day has 24 hours. {@code m} means minutes; {@code M} could also mean months, and is
 * rejected.
 */
public final class DurationText {
    private static final Pattern PLAIN = Pattern.compile("[+-]?[0-9]+");

    private static final String EXAMPLES = "write a number followed by ms, s, min, h, d or w, such as 90s or 1h30min";

    /** The longest duration whose milliseconds fit in a long. */
    private static final BigDecimal SECONDS_MAX =
            BigDecimal.valueOf(Long.MAX_VALUE).movePointLeft(3);

    private DurationText() {}

    /**
     * Parses a duration.
     *
     * @param unitOfPlainNumbers the unit of a number without one; a negative number is a negative duration
     * @throws UnclearText if the text is not a duration
     */
    public static Duration parse(String text, ChronoUnit unitOfPlainNumbers) {
        if (isPlain(text)) {
            try {
                return Duration.of(plain(text), unitOfPlainNumbers);
            } catch (ArithmeticException beyondDuration) {
                throw tooLong(text);
            }
        }
        return duration(seconds(text));
    }

    /**
     * Parses a duration as a number, for settings whose names have the unit: {@code retention.ms=7d} is 604800000.
     *
     * @param unit the unit of the result, and of a number without one
     * @throws UnclearText if the text is not a duration, or not a whole number of that unit
     */
    public static long count(String text, ChronoUnit unit) {
        if (isPlain(text)) {
            return plain(text);
        }
        BigDecimal seconds = seconds(text);
        BigDecimal[] counted = seconds.divideAndRemainder(secondsOf(unit.getDuration()));
        if (counted[1].signum() != 0) {
            throw new UnclearText(
                    text,
                    "is not a whole number of " + unit.toString().toLowerCase(Locale.ROOT)
                            + ", which is the unit here");
        }
        return counted[0].longValueExact();
    }

    private static boolean isPlain(String text) {
        return PLAIN.matcher(text.strip()).matches();
    }

    private static long plain(String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException beyondLong) {
            throw tooLong(text);
        }
    }

    private static BigDecimal seconds(String text) {
        BigDecimal seconds = text.strip().toUpperCase(Locale.ROOT).startsWith("P") ? iso(text) : sum(text);
        if (seconds.compareTo(SECONDS_MAX) > 0) {
            throw tooLong(text);
        }
        return seconds;
    }

    private static BigDecimal iso(String text) {
        try {
            Duration duration = Duration.parse(text.strip());
            if (!duration.isNegative()) {
                return secondsOf(duration);
            }
        } catch (DateTimeException notIso) {
            // One message for both.
        }
        throw new UnclearText(text, "is not a duration; " + EXAMPLES);
    }

    private static BigDecimal sum(String text) {
        List<Amount> amounts = Amount.listIn(text, "is not a duration; " + EXAMPLES);
        Set<Duration> seen = new HashSet<>();
        BigDecimal seconds = BigDecimal.ZERO;
        for (Amount amount : amounts) {
            Duration unit = lengthOf(text, amount);
            if (!seen.add(unit)) {
                throw new UnclearText(text, "names the same unit twice; " + EXAMPLES);
            }
            seconds = seconds.add(amount.number().multiply(secondsOf(unit)));
        }
        return seconds;
    }

    private static BigDecimal secondsOf(Duration duration) {
        return BigDecimal.valueOf(duration.getSeconds()).add(BigDecimal.valueOf(duration.getNano(), 9));
    }

    private static Duration duration(BigDecimal seconds) {
        long whole = seconds.longValue();
        long nanos =
                seconds.subtract(BigDecimal.valueOf(whole)).movePointRight(9).longValue();
        return Duration.ofSeconds(whole, nanos);
    }

    private static UnclearText tooLong(String text) {
        return new UnclearText(text, "is too long");
    }

    /** The length that a unit stands for. */
    private static Duration lengthOf(String text, Amount amount) {
        String number = amount.number().toPlainString();
        if (amount.unit().equals("M")) {
            throw new UnclearText(
                    text, "could mean minutes or months; write " + number + "min, or months as days, such as 30d");
        }
        return switch (amount.lowerCaseUnit()) {
            case "ms", "msec", "msecs", "millis", "millisecond", "milliseconds" -> Duration.ofMillis(1);
            case "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(1);
            case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(1);
            case "h", "hr", "hrs", "hour", "hours" -> Duration.ofHours(1);
            case "d", "day", "days" -> Duration.ofDays(1);
            case "w", "week", "weeks" -> Duration.ofDays(7);
            case "mo", "month", "months", "y", "yr", "yrs", "year", "years" ->
                throw new UnclearText(text, "has no fixed length; write days, such as 30d or 365d");
            case "" -> throw new UnclearText(text, "has no unit after " + number + "; " + EXAMPLES);
            default ->
                throw new UnclearText(
                        text, "has the unit '" + amount.unit() + "', which is not a unit of time; " + EXAMPLES);
        };
    }
}
