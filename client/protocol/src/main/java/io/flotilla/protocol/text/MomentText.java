package io.flotilla.protocol.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses points in time: {@code 2026-12-22}, {@code 2026-12-22 10:00}, {@code 2026-12-22T10:00:00.5+01:00},
 * {@code now}, {@code today}, {@code yesterday}, {@code 1h30m ago}, and {@code @1766397600}, seconds or milliseconds
 * since 1970. Without a zone it is UTC, as in everything that Flotilla prints; a date without a time means midnight.
 */
public final class MomentText {
    private static final String EXAMPLES =
            "write 2026-12-22, 2026-12-22 10:00 (UTC), 2026-12-22T10:00:00+01:00, now or 1h ago";

    private static final Pattern YEAR_FIRST = Pattern.compile("(?Ui)(?<year>[0-9]{4})(?<part>[-/])(?<month>[0-9]{1,2})"
            + "\\k<part>(?<day>[0-9]{1,2})"
            + "(?:(?:T|\\s+)(?<hour>[0-9]{1,2}):(?<minute>[0-9]{2})(?::(?<second>[0-9]{2})(?:[.,](?<fraction>[0-9]{1,9}))?)?)?"
            + "\\s*(?<zone>Z|(?:UTC|GMT)?(?:[+-][0-9]{2}(?::?[0-9]{2})?)?)");

    private static final Pattern YEAR_LAST =
            Pattern.compile("(?U)(?<first>[0-9]{1,2})[-/.](?<second>[0-9]{1,2})[-/.](?<year>[0-9]{4})(?:\\D.*)?");

    private static final Pattern SINCE_1970 = Pattern.compile("@([0-9]{1,15})");
    private static final Pattern BEFORE_NOW = Pattern.compile("(?Ui)(?<length>.*\\p{L})\\s+ago|-(?<minus>.*\\p{L})");
    private static final Pattern ONLY_TIME = Pattern.compile("[0-9]{1,2}:[0-9]{2}.*");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private MomentText() {}

    /**
     * Parses a point in time.
     *
     * @param now the reference for {@code now}, {@code today} and {@code ago}
     * @throws UnclearText if the text is not a point in time, or is ambiguous
     */
    public static Instant parse(String text, Instant now) {
        String stripped = text.strip();
        Instant today = now.truncatedTo(ChronoUnit.DAYS);
        return switch (stripped.toLowerCase(Locale.ROOT)) {
            case "now" -> now;
            case "today" -> today;
            case "yesterday" -> today.minus(1, ChronoUnit.DAYS);
            default -> withNumbers(text, stripped, now);
        };
    }

    private static Instant withNumbers(String text, String stripped, Instant now) {
        Matcher date = YEAR_FIRST.matcher(stripped);
        if (date.matches()) {
            return calendar(text, date);
        }
        Matcher before = BEFORE_NOW.matcher(stripped);
        if (before.matches()) {
            String length = before.group("length") == null ? before.group("minus") : before.group("length");
            return now.minus(DurationText.parse(length, ChronoUnit.SECONDS));
        }
        Matcher since1970 = SINCE_1970.matcher(stripped);
        if (since1970.matches()) {
            return NumericTime.since1970(Long.parseLong(since1970.group(1)));
        }
        throw new UnclearText(text, problem(stripped, now));
    }

    private static Instant calendar(String text, Matcher date) {
        try {
            LocalDate day = LocalDate.of(number(date, "year"), number(date, "month"), number(date, "day"));
            String fraction = date.group("fraction") == null ? "" : date.group("fraction");
            LocalTime time = LocalTime.of(
                    number(date, "hour"),
                    number(date, "minute"),
                    number(date, "second"),
                    Integer.parseInt((fraction + "000000000").substring(0, 9)));
            return OffsetDateTime.of(day, time, zone(date.group("zone"))).toInstant();
        } catch (DateTimeException notInTheCalendar) {
            throw new UnclearText(text, "is not a valid date or time; " + EXAMPLES);
        }
    }

    private static int number(Matcher date, String group) {
        String digits = date.group(group);
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    private static ZoneOffset zone(String text) {
        String offset = text.toUpperCase(Locale.ROOT).replaceFirst("^(Z|UTC|GMT)", "");
        return offset.isEmpty() ? ZoneOffset.UTC : ZoneOffset.of(offset);
    }

    /** Builds the error message for an invalid text, with what it may have meant. */
    private static String problem(String text, Instant now) {
        Matcher yearLast = YEAR_LAST.matcher(text);
        if (yearLast.matches()) {
            List<String> readings = readings(yearLast);
            return readings.isEmpty()
                    ? "is not a valid date; " + EXAMPLES
                    : "could mean " + String.join(" or ", readings) + "; write the year first";
        }
        if (NUMBER.matcher(text).matches()) {
            return NumericTime.of(text)
                    .map(time -> "is a number; if you mean the time " + time + ", write it that way")
                    .orElse("is a number, not a time; " + EXAMPLES);
        }
        if (ONLY_TIME.matcher(text).matches()) {
            return "has no date; write " + now.toString().substring(0, 10) + " " + text + " for today";
        }
        return isDuration(text)
                ? "is a duration; write '" + text + " ago' for that long before now"
                : "is not a time; " + EXAMPLES;
    }

    private static List<String> readings(Matcher yearLast) {
        int year = number(yearLast, "year");
        int first = number(yearLast, "first");
        int second = number(yearLast, "second");
        List<String> readings = new ArrayList<>();
        day(year, first, second).ifPresent(readings::add);
        day(year, second, first).filter(day -> !readings.contains(day)).ifPresent(readings::add);
        return readings;
    }

    private static Optional<String> day(int year, int month, int day) {
        try {
            return Optional.of(LocalDate.of(year, month, day).toString());
        } catch (DateTimeException noSuchDay) {
            return Optional.empty();
        }
    }

    private static boolean isDuration(String text) {
        try {
            return !DurationText.parse(text, ChronoUnit.SECONDS).isNegative();
        } catch (UnclearText other) {
            return false;
        }
    }
}
