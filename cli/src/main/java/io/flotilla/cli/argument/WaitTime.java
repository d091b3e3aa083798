package io.flotilla.cli.argument;

import io.flotilla.protocol.text.DurationText;
import io.flotilla.protocol.text.UnclearText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A duration on the command line: {@code 90s}, {@code 10min}, {@code 1h30m}. A plain number is in seconds.
 *
 * @param duration 1 ms to 365 days
 */
public record WaitTime(Duration duration) {
    public static final Duration MAX = Duration.ofDays(365);

    /** Parses the syntax of {@link DurationText}. */
    public static final class Converter implements ITypeConverter<WaitTime> {
        @Override
        public WaitTime convert(String text) {
            Duration duration = read(text);
            if (duration.compareTo(Duration.ofMillis(1)) < 0 || duration.compareTo(MAX) > 0) {
                throw new TypeConversionException("'" + text + "' is outside [1ms, " + MAX.toDays() + "d]");
            }
            return new WaitTime(duration);
        }

        private static Duration read(String text) {
            try {
                return DurationText.parse(text, ChronoUnit.SECONDS);
            } catch (UnclearText unclear) {
                throw new TypeConversionException(unclear.getMessage());
            }
        }
    }
}
