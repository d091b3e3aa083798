package io.flotilla.cli.argument;

import io.flotilla.client.Position;
import java.time.Clock;
import java.time.Instant;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses the position at which {@code consume} stops, or up to which {@code topic trim} deletes. Accepts the same
 * syntax as {@link StartPositionConverter}, except for the beginning of the log and times in the future.
 */
public final class StopPositionConverter implements ITypeConverter<Position> {
    private final Clock clock;
    private final StartPositionConverter positions;

    /** For picocli. */
    StopPositionConverter() {
        this(Clock.systemUTC());
    }

    StopPositionConverter(Clock clock) {
        this.clock = clock;
        this.positions = new StartPositionConverter(clock);
    }

    @Override
    public Position convert(String text) {
        Position position = positions.convert(text);
        if (position instanceof Position.Beginning) {
            throw new TypeConversionException("'" + text + "' is the start of the log; write end, an offset or a time");
        }
        // A future time has no offset yet, and would silently resolve to the current end.
        if (position instanceof Position.AtTimestamp at && at.epochMillis() > clock.millis()) {
            throw new TypeConversionException("'" + text + "' (" + Instant.ofEpochMilli(at.epochMillis())
                    + ") is in the future; write a time in the past, or end");
        }
        return position;
    }
}
