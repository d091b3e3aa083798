package io.flotilla.broker.config;

import io.flotilla.metadata.setting.TopicSetting;
import io.flotilla.protocol.text.DurationText;
import io.flotilla.protocol.text.SizeText;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The definition of one broker setting.
 *
 * @param name as written in a properties file
 * @param aliases other names of the setting
 * @param type how its text is parsed
 * @param min smallest number allowed, for {@code INTEGER}
 * @param max largest number allowed, for {@code INTEGER}
 * @param defaultValue null if the setting is required; empty if the default is derived, as {@code doc} explains
 * @param doc the description in the manual, with the unit
 */
public record ConfigKey(
        String name,
        List<String> aliases,
        Type type,
        long min,
        long max,
        @Nullable String defaultValue,
        String doc) {
    /** How a value's text is parsed. */
    public enum Type {
        INTEGER,
        TEXT,
        DIRECTORY,
        FILE;

        boolean isPath() {
            return this == DIRECTORY || this == FILE;
        }
    }

    static ConfigKey integer(String name, long min, long max, @Nullable String defaultValue, String doc) {
        return new ConfigKey(name, List.of(), Type.INTEGER, min, max, defaultValue, doc);
    }

    /** Defines the default of a topic's size or time. */
    static ConfigKey defaultOf(TopicSetting setting, long min, long max, String doc) {
        return integer(setting.brokerName().orElseThrow(), min, max, setting.defaultValue(), doc);
    }

    static ConfigKey text(String name, @Nullable String defaultValue, String doc) {
        return new ConfigKey(name, List.of(), Type.TEXT, 0, 0, defaultValue, doc);
    }

    static ConfigKey directory(String name, @Nullable String defaultValue, String doc) {
        return new ConfigKey(name, List.of(), Type.DIRECTORY, 0, 0, defaultValue, doc);
    }

    static ConfigKey file(String name, String doc) {
        return new ConfigKey(name, List.of(), Type.FILE, 0, 0, "", doc);
    }

    ConfigKey alias(String... others) {
        return new ConfigKey(name, List.of(others), type, min, max, defaultValue, doc);
    }

    /**
     * Parses a number in the unit that the name ends in. Values such as {@code 7d} and {@code 128MiB} are converted to it.
     *
     * @throws IllegalArgumentException saying what is wrong with {@code text}
     */
    long count(String text) {
        if (name.endsWith(".ms")) {
            return DurationText.count(text, ChronoUnit.MILLIS);
        }
        if (name.endsWith(".minutes")) {
            return DurationText.count(text, ChronoUnit.MINUTES);
        }
        if (name.contains(".bytes")) {
            return SizeText.parse(text);
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException notANumber) {
            throw new IllegalArgumentException("it is not a valid number; " + range(), notANumber);
        }
    }

    /** Describes the valid values of an {@code INTEGER} setting. */
    String range() {
        return "give a whole number from " + min + " to " + max;
    }

    /** The environment variable that sets it: {@code node.id} is {@code FLOTILLA_NODE_ID}. */
    public String environmentName() {
        return environmentName(name);
    }

    static String environmentName(String name) {
        return ConfigSources.ENVIRONMENT_PREFIX + name.toUpperCase(Locale.ROOT).replace('.', '_');
    }
}
