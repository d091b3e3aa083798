package io.flotilla.broker.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads typed values from the merged settings. Every problem names the key, value, origin and remedy. */
record Settings(Map<ConfigKey, Setting> values) {
    Settings {
        values = Map.copyOf(values);
    }

    int integer(ConfigKey key) {
        return Math.toIntExact(number(key));
    }

    long number(ConfigKey key) {
        return parsed(key, text -> number(key, text));
    }

    boolean flag(ConfigKey key) {
        return parsed(key, text -> switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("it is neither true nor false; write one of them");
        });
    }

    /** Returns whether a source sets it, as opposed to its default. */
    boolean isSet(ConfigKey key) {
        return values.containsKey(key);
    }

    /** Returns the value as text, with a number in the setting's own unit. Empty if it is not set and its default is derived. */
    String text(ConfigKey key) {
        return parsed(
                key,
                text -> key.type() == ConfigKey.Type.INTEGER && !text.isEmpty()
                        ? Long.toString(number(key, text))
                        : text);
    }

    /** Empty where the setting's default is derived from others. */
    Optional<Integer> integerIfSet(ConfigKey key) {
        return isSet(key) ? Optional.of(integer(key)) : Optional.empty();
    }

    Path directory(ConfigKey key) {
        return parsed(key, Path::of);
    }

    /** @param parser throws {@code IllegalArgumentException} with the remedy */
    <T> T parsed(ConfigKey key, Function<String, T> parser) {
        Setting setting = setting(key);
        if (setting.fault().isPresent()) {
            throw new ConfigException(List.of(setting.fault().get()));
        }
        if (setting.value().isEmpty() && key.defaultValue() == null) {
            throw invalid(key, "it is empty; give it a value: " + key.doc());
        }
        try {
            return parser.apply(setting.value());
        } catch (IllegalArgumentException wrong) {
            throw new ConfigException(problem(key, String.valueOf(wrong.getMessage())), wrong);
        }
    }

    private static long number(ConfigKey key, String text) {
        long number = key.count(text);
        if (number < key.min() || number > key.max()) {
            throw new IllegalArgumentException("it is out of range; " + key.range());
        }
        return number;
    }

    /** @param message what is wrong and, after a semicolon, the remedy */
    ConfigException invalid(ConfigKey key, String message) {
        return new ConfigException(List.of(problem(key, message)));
    }

    private ConfigProblem problem(ConfigKey key, String message) {
        ConfigProblem configProblem = ConfigProblem.of(message, "correct the value: " + key.doc());
        return setting(key).problem(configProblem.why(), configProblem.remedy());
    }

    private Setting setting(ConfigKey key) {
        Setting setting = values.get(key);
        if (setting != null) {
            return setting;
        }
        String defaultValue = key.defaultValue();
        if (defaultValue == null) {
            throw new ConfigException(
                    "setting '" + key.name() + "' is missing: " + key.doc(),
                    "set it in the --config file, as " + key.environmentName() + " or with --set " + key.name() + "=…");
        }
        return new Setting(key.name(), defaultValue, "default");
    }

    /**
     * Validates all settings and reports every problem at once.
     *
     * @param known problems that were already found
     * @param parts each reads related settings, to find values that conflict
     * @throws ConfigException if there is any problem
     */
    void validate(Collection<ConfigProblem> known, List<Consumer<Settings>> parts) {
        LinkedHashSet<ConfigProblem> problems = new LinkedHashSet<>(known);
        List<Consumer<Settings>> readings = new ArrayList<>();
        for (ConfigKey key : BrokerKeys.ALL) {
            if (values.containsKey(key) || key.defaultValue() == null) {
                readings.add(settings -> settings.parsed(
                        key, text -> key.type() == ConfigKey.Type.INTEGER ? Long.valueOf(number(key, text)) : text));
            }
        }
        readings.addAll(parts);
        for (Consumer<Settings> reading : readings) {
            try {
                reading.accept(this);
            } catch (ConfigException wrong) {
                problems.addAll(wrong.problems());
            }
        }
        if (!problems.isEmpty()) {
            throw new ConfigException(List.copyOf(problems));
        }
    }
}
