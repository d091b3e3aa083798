package io.flotilla.metadata.setting;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Values that are stored as text.
 *
 * @param allowed tests a value that has the syntax of its type
 * @param units converts a number that is written with a unit, if it may be
 */
public record TextValues(Type type, Predicate<String> allowed, String description, Optional<Quantity> units)
        implements SettingValues {
    public static final TextValues CLEANUP_POLICIES = new TextValues(
            Type.LIST,
            value -> List.of("delete", "compact").containsAll(itemsOf(value)),
            "delete, compact or compact,delete");
    public static final TextValues REPLICAS = new TextValues(
            Type.LIST,
            value -> value.equals("*") || itemsOf(value).stream().allMatch(item -> item.matches("[0-9]+:[0-9]+")),
            "* or a list such as 0:1,0:2 of partitions with brokers");

    private static final int LENGTH_MAX = Short.MAX_VALUE;

    /** The syntax of a value. */
    public enum Type {
        BOOLEAN("true|false", "true or false"),
        INT("-?[0-9]{1,10}", "a whole number"),
        LONG("-?[0-9]{1,19}", "a whole number"),
        FRACTION("0|0?\\.[0-9]+|1(\\.0*)?|[0-9](\\.[0-9]+)?[eE]-[1-9][0-9]?", "a number from 0 to 1, such as 0.5"),
        TEXT("[A-Za-z0-9]+", "a word"),
        LIST("[a-z0-9:*,]*", "a comma-separated list");

        private final Pattern form;
        private final String description;

        Type(String form, String description) {
            this.form = Pattern.compile(form);
            this.description = description;
        }

        public TextValues any() {
            return new TextValues(this, value -> true, description);
        }

        public TextValues from(long min) {
            return new TextValues(this, value -> Long.parseLong(value) >= min, min + " or more");
        }

        public TextValues between(long min, long max) {
            return new TextValues(
                    this, from(min).allowed().and(value -> Long.parseLong(value) <= max), min + " to " + max);
        }

        public TextValues oneOf(String... words) {
            return new TextValues(this, List.of(words)::contains, "one of " + String.join(", ", words));
        }

        public TextValues matching(String regex, String inWords) {
            return new TextValues(this, Pattern.compile(regex).asMatchPredicate(), inWords);
        }

        /** Returns whether a value of the right form is small enough. */
        private boolean holds(String value) {
            return (this != INT && this != LONG)
                    || new BigInteger(value).bitLength() < (this == INT ? Integer.SIZE : Long.SIZE);
        }
    }

    public TextValues(Type type, Predicate<String> allowed, String description) {
        this(type, allowed, description, Optional.empty());
    }

    public TextValues withUnitsOf(Quantity quantity) {
        return new TextValues(type, allowed, description, Optional.of(quantity));
    }

    public static List<String> itemsOf(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .distinct()
                .toList();
    }

    /** Removes insignificant whitespace, capitals and plus signs. */
    @Override
    public String normalize(String written) {
        if (units.isPresent()) {
            return units.get().normalize(written);
        }
        String value = type == Type.TEXT ? written.strip() : written.strip().toLowerCase(Locale.ROOT);
        return switch (type) {
            case LIST -> String.join(",", itemsOf(value));
            case INT, LONG, FRACTION -> value.replaceFirst("^\\+(?=[0-9.])", "");
            case BOOLEAN, TEXT -> value;
        };
    }

    @Override
    public Optional<String> validate(String value) {
        return validateSyntax(value, LENGTH_MAX)
                .or(() -> require(type.holds(value), value, "has too many digits; write a smaller number"))
                .or(() -> require(allowed.test(value), value, "is not allowed; write " + description));
    }

    /** The part of {@link #validate} that applies at every feature level. */
    public Optional<String> validateSyntax(String value, int lengthMax) {
        if (value.length() > lengthMax) {
            return Optional.of("has " + value.length() + " characters; give it " + lengthMax + " at most");
        }
        return require(!equals(CLEANUP_POLICIES) || allowed.test(value), value, "is unknown; write " + description)
                .or(() -> require(type.form.matcher(value).matches(), value, "is not " + type.description));
    }

    private static Optional<String> require(boolean valid, String value, String fault) {
        return valid ? Optional.empty() : Optional.of("'" + value + "' " + fault);
    }

    /** Release 0.2.0 checked only the syntax, so a stored value may be invalid. It then counts as not set. */
    @Override
    public OptionalLong number(String value) {
        try {
            long number = Long.parseLong(value);
            return allowed.test(Long.toString(number)) ? OptionalLong.of(number) : OptionalLong.empty();
        } catch (NumberFormatException overflow) {
            return OptionalLong.empty();
        }
    }
}
