package io.flotilla.broker.config;

import io.flotilla.metadata.TopicConfig;
import io.flotilla.metadata.setting.Quantity;
import io.flotilla.metadata.setting.TopicSetting;
import io.flotilla.raftlog.feature.Feature;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The broker settings that {@link TopicConfig} declares as defaults for topics, and the log cleaner's interval. */
final class TopicKeys {
    static final ConfigKey BACKOFF = ConfigKey.integer(
            "log.cleaner.backoff.ms",
            0,
            Long.MAX_VALUE,
            "15000",
            "How often the broker checks for segments to roll and partitions to compact, in milliseconds. Values"
                    + " below 100 count as 100.");

    private static final long BACKOFF_MILLIS_MIN = 100;

    /** {@link BrokerKeys} has the sizes and the retention, for which a broker accepts fewer values than a topic. */
    private static final List<TopicSetting> SETTINGS = TopicConfig.all()
            .filter(setting -> setting.inBrokerFile() && setting.feature() != Feature.TOPICS)
            .toList();

    static final List<ConfigKey> ALL = Stream.concat(
                    Stream.of(BACKOFF), SETTINGS.stream().map(TopicKeys::keyOf))
            .toList();

    private TopicKeys() {}

    static ConfigKey keyOf(TopicSetting setting) {
        String doc = "The default for topics that do not set " + setting.key() + ".";
        return setting.values() instanceof Quantity range
                ? ConfigKey.defaultOf(setting, range.min(), range.max(), doc)
                : ConfigKey.text(setting.brokerName().orElseThrow(), setting.defaultValue(), doc);
    }

    static Duration cleanerInterval(Settings settings) {
        return Duration.ofMillis(Math.max(BACKOFF_MILLIS_MIN, settings.number(BACKOFF)));
    }

    /** Returns the defaults that differ from the cluster's, by topic setting name. */
    static Map<String, String> topicDefaults(Settings settings) {
        Map<String, String> others = new HashMap<>();
        for (TopicSetting setting : SETTINGS) {
            ConfigKey key = keyOf(setting);
            String value = key.type() == ConfigKey.Type.INTEGER
                    ? Long.toString(settings.number(key))
                    : settings.parsed(key, text -> checked(setting, setting.normalize(text)));
            if (!value.equals(key.defaultValue())) {
                others.put(setting.key(), value);
            }
        }
        return Map.copyOf(others);
    }

    private static String checked(TopicSetting setting, String value) {
        setting.validate(value).ifPresent(fault -> {
            throw new IllegalArgumentException(fault);
        });
        return value;
    }
}
