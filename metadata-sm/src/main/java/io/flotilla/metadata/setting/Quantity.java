package io.flotilla.metadata.setting;

import io.flotilla.protocol.text.DurationText;
import io.flotilla.protocol.text.SizeText;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/** A size or a time. Users can write {@code 128MiB} or {@code 7d}; only the number is stored, which every release reads. */
public record Quantity(ToLongFunction<String> parser, long min, long max) implements SettingValues {
    public static Quantity bytes(long min, long max) {
        return new Quantity(SizeText::parse, min, max);
    }

    public static Quantity millisFrom(long min) {
        return new Quantity(written -> DurationText.count(written, ChronoUnit.MILLIS), min, Long.MAX_VALUE);
    }

    @Override
    public TextValues.Type type() {
        return max <= Integer.MAX_VALUE ? TextValues.Type.INT : TextValues.Type.LONG;
    }

    @Override
    public String description() {
        return max < Long.MAX_VALUE ? min + " to " + max : min > Long.MIN_VALUE ? min + " or more" : "a whole number";
    }

    @Override
    public String normalize(String written) {
        return Long.toString(parser.applyAsLong(written));
    }

    @Override
    public Optional<String> validate(String value) {
        return contains(value)
                ? Optional.empty()
                : Optional.of("'" + value + "' is not a whole number from " + min + " to " + max);
    }

    private boolean contains(String value) {
        try {
            long number = Long.parseLong(value);
            return number >= min && number <= max;
        } catch (NumberFormatException malformed) {
            return false;
        }
    }

    /** @throws IllegalArgumentException if the value is invalid; the rules let no such value into an image */
    @Override
    public OptionalLong number(String value) {
        validate(value).ifPresent(fault -> {
            throw new IllegalArgumentException(fault);
        });
        return OptionalLong.of(Long.parseLong(value));
    }
}
