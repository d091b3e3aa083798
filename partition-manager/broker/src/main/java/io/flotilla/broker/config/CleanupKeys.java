package io.flotilla.broker.config;

import io.flotilla.metadata.TextSetting;
import io.flotilla.metadata.TopicConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The broker settings for segment rolling, compaction, compression and timestamps. Their names are Kafka's. */
final class CleanupKeys {
    static final ConfigKey BACKOFF = ConfigKey.integer(
            "log.cleaner.backoff.ms",
            0,
            Long.MAX_VALUE,
            "15000",
            "How often the broker checks for segments to roll and partitions to compact, in milliseconds. Values"
                    + " below 100 count as 100.");

    static final ConfigKey ROLL = defaultOf("log.roll.ms", TopicConfig.SEGMENT_MS);

    private static final long BACKOFF_MILLIS_MIN = 100;

    /** Each broker setting with the topic setting whose default it is. */
    private static final List<Map.Entry<ConfigKey, String>> DEFAULTS = List.of(
            Map.entry(ROLL, TopicConfig.SEGMENT_MS.key()),
            text("log.cleanup.policy", TextSetting.CLEANUP_POLICY),
            text("log.cleaner.min.cleanable.ratio", TextSetting.DIRTY_RATIO),
            ofCleaner(TopicConfig.DELETE_RETENTION_MS),
            ofCleaner(TopicConfig.MIN_COMPACTION_LAG_MS),
            ofCleaner(TopicConfig.MAX_COMPACTION_LAG_MS),
            text("compression.type", TextSetting.COMPRESSION_TYPE),
            text("log.message.timestamp.type", TextSetting.TIMESTAMP_TYPE),
            text("log.message.timestamp.before.max.ms", TextSetting.TIMESTAMP_BEFORE_MAX_MS),
            text("log.message.timestamp.after.max.ms", TextSetting.TIMESTAMP_AFTER_MAX_MS));

    static final List<ConfigKey> ALL = Stream.concat(
                    Stream.of(BACKOFF), DEFAULTS.stream().map(Map.Entry::getKey))
            .toList();

    private CleanupKeys() {}

    private static ConfigKey defaultOf(String name, TopicConfig setting) {
        return ConfigKey.integer(
                name,
                setting.min(),
                setting.max(),
                Long.toString(setting.defaultValue()),
                "The default for topics that do not set " + setting.key() + ".");
    }

    private static Map.Entry<ConfigKey, String> ofCleaner(TopicConfig setting) {
        return Map.entry(defaultOf("log.cleaner." + setting.key(), setting), setting.key());
    }

    private static Map.Entry<ConfigKey, String> text(String name, TextSetting setting) {
        return Map.entry(
                ConfigKey.text(
                        name, setting.defaultValue(), "The default for topics that do not set " + setting.key() + "."),
                setting.key());
    }

    static Duration interval(Settings settings) {
        return Duration.ofMillis(Math.max(BACKOFF_MILLIS_MIN, settings.number(BACKOFF)));
    }

    /** Returns the defaults that differ from the cluster's, by topic setting name. */
    static Map<String, String> topicDefaults(Settings settings) {
        Map<String, String> others = new HashMap<>();
        for (Map.Entry<ConfigKey, String> entry : DEFAULTS) {
            ConfigKey key = entry.getKey();
            String value = TextSetting.ofKey(entry.getValue())
                    .map(setting -> settings.parsed(key, text -> checked(setting, setting.normalize(text))))
                    .orElseGet(() -> Long.toString(settings.number(key)));
            if (!value.equals(key.defaultValue())) {
                others.put(entry.getValue(), value);
            }
        }
        return Map.copyOf(others);
    }

    private static String checked(TextSetting setting, String value) {
        setting.validate(value).ifPresent(fault -> {
            throw new IllegalArgumentException(fault);
        });
        return value;
    }
}
