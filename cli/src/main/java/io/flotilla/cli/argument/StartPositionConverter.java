package io.flotilla.cli.argument;

import io.flotilla.client.Position;
import io.flotilla.protocol.text.MomentText;
import io.flotilla.protocol.text.UnclearText;
import java.time.Clock;
import java.time.Instant;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a start position, as in {@code consume --from}: {@code earliest}, {@code latest}, an offset such as
 * {@code 42}, or a time in the syntax of {@link MomentText}.
 */
public final class StartPositionConverter implements ITypeConverter<Position> {
    private final Clock clock;

    /** For picocli. */
    StartPositionConverter() {
        this(Clock.systemUTC());
    }

    public StartPositionConverter(Clock clock) {
        this.clock = clock;
    }

    @Override
    public Position convert(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "beginning", "earliest", "start" -> Position.beginning();
            case "end", "latest" -> Position.end();
            default -> isNumber(text) ? offset(text) : time(text);
        };
    }

    private static boolean isNumber(String text) {
        return !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private static Position offset(String text) {
        try {
            return Position.offset(Long.parseLong(text));
        } catch (NumberFormatException tooLarge) {
            throw new TypeConversionException("offset " + text + " is not below 2^63");
        }
    }

    private Position time(String text) {
        Instant time;
        try {
            time = MomentText.parse(text, clock.instant());
        } catch (UnclearText unclear) {
            throw new TypeConversionException(unclear.getMessage() + "; or earliest, latest, or an offset");
        }
        if (time.isBefore(Instant.EPOCH)) {
            throw new TypeConversionException("time " + text + " is before 1970");
        }
        return Position.timestamp(time.toEpochMilli());
    }
}
