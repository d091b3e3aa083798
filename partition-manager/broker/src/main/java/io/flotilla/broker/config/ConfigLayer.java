package io.flotilla.broker.config;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The settings from one source: the file, the environment or the flags. A setting may occur there more than once. */
final class ConfigLayer {
    private final Map<ConfigKey, Setting> settings = new LinkedHashMap<>();
    private final Map<ConfigKey, Integer> ranks = new HashMap<>();
    private final List<String> warnings;
    private final List<ConfigProblem> problems;

    ConfigLayer(List<String> warnings, List<ConfigProblem> problems) {
        this.warnings = warnings;
        this.problems = problems;
    }

    /** Adds a broker setting, or a Kafka setting that is the same in a larger unit. Returns false for any other. */
    boolean add(RawSetting written) {
        ConfigKey key = BrokerKeys.BY_NAME.get(written.name());
        if (key != null) {
            add(key, Setting.of(written), 0);
            return true;
        }
        for (KafkaSettings.LargerUnit larger : KafkaSettings.LARGER_UNITS) {
            if (larger.name().equals(written.name())) {
                add(larger.key(), larger.convert(Setting.of(written)), KafkaSettings.LARGER_UNITS.indexOf(larger) + 1);
                return true;
            }
        }
        return false;
    }

    /** @param rank among several names for one setting the lowest rank wins, as in Kafka */
    private void add(ConfigKey key, Setting setting, int rank) {
        Setting other = settings.get(key);
        if (other == null || other.value().equals(setting.value())) {
            put(key, setting, rank);
            return;
        }
        int otherRank = ranks.getOrDefault(key, 0);
        if (rank == otherRank && !other.name().equals(setting.name())) {
            problems.add(new ConfigProblem(
                    "'" + other.name() + "' (" + other.origin() + ") and '" + setting.name() + "' (" + setting.origin()
                            + ") are the same setting with different values",
                    "keep one of them"));
            return;
        }
        boolean counts = rank <= otherRank;
        warnings.add(describe(counts ? setting : other) + " overrides " + describe(counts ? other : setting));
        if (counts) {
            put(key, setting, rank);
        }
    }

    private void put(ConfigKey key, Setting setting, int rank) {
        settings.put(key, setting);
        ranks.put(key, rank);
    }

    private static String describe(Setting setting) {
        return setting.name() + " = '" + setting.value() + "' (" + setting.origin() + ")";
    }

    Map<ConfigKey, Setting> settings() {
        return settings;
    }
}
