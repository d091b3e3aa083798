package io.flotilla.protocol.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Optional;

/**
 * Recognizes numbers that were probably meant as times: a date without its hyphens, or seconds or milliseconds since
 * 1970. A command that finds no such offset uses it to suggest the intended time.
 */
public final class NumericTime {
    /** In seconds this is the year 5138, in milliseconds 1973. */
    private static final long SECONDS_END = 100_000_000_000L;

    private static final DateTimeFormatter CALENDAR =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss").withResolverStyle(ResolverStyle.STRICT);

    private static final Instant PLAUSIBLE_START = Instant.parse("2000-01-01T00:00:00Z");
    private static final Instant PLAUSIBLE_END = Instant.parse("2100-01-01T00:00:00Z");

    private NumericTime() {}

    /**
     * The time from 2000 to 2099 that the digits look like, written as {@link MomentText} reads it: {@code 20261222} is
     * {@code 2026-12-22}, {@code 1766397600000} is {@code 2025-12-22T10:00:00Z}. Empty if they look like none.
     */
    public static Optional<String> of(String digits) {
        return switch (digits.length()) {
            case 8 -> calendar(digits + "000000").map(time -> time.substring(0, 10));
            case 12 -> calendar(digits + "00");
            case 14 -> calendar(digits);
            case 10, 13 ->
                Optional.of(since1970(Long.parseLong(digits)))
                        .filter(NumericTime::isPlausible)
                        .map(Instant::toString);
            default -> Optional.empty();
        };
    }

    /** Small numbers count seconds, large ones milliseconds. */
    static Instant since1970(long number) {
        return number < SECONDS_END ? Instant.ofEpochSecond(number) : Instant.ofEpochMilli(number);
    }

    private static Optional<String> calendar(String digits) {
        try {
            Instant time = LocalDateTime.parse(digits, CALENDAR).toInstant(ZoneOffset.UTC);
            return Optional.of(time).filter(NumericTime::isPlausible).map(Instant::toString);
        } catch (DateTimeException noTime) {
            return Optional.empty();
        }
    }

    private static boolean isPlausible(Instant time) {
        return !time.isBefore(PLAUSIBLE_START) && time.isBefore(PLAUSIBLE_END);
    }
}
