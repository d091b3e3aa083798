package io.flotilla.broker.kafka.admin;

import io.flotilla.metadata.TextSetting;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.TopicConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One topic setting as Kafka clients see it.
 *
 * @param source Kafka's code for the value's origin
 * @param type Kafka's code for the value's type
 */
record TopicSetting(String name, String value, boolean readOnly, byte source, byte type) {
    private static final byte SET_FOR_TOPIC = 1;
    private static final byte DEFAULT = 5;
    private static final byte BOOLEAN = 1;
    private static final byte STRING = 2;
    private static final byte INT = 3;
    private static final byte LONG = 5;
    private static final byte LIST = 7;

    private static final byte FRACTION = 6;

    /** Returns all settings that a topic can have. */
    static List<TopicSetting> of(Topic topic) {
        List<TopicSetting> settings = new ArrayList<>();
        Map<String, String> defaults = TopicConfig.defaultsFor(topic.config());
        for (TopicConfig setting : TopicConfig.values()) {
            boolean fixed = setting == TopicConfig.SEGMENT_BYTES; // replicas must roll segments alike
            String otherwise = defaults.getOrDefault(setting.key(), Long.toString(setting.defaultValue()));
            settings.add(in(topic, setting.key(), otherwise, fixed, setting.max() <= Integer.MAX_VALUE ? INT : LONG));
        }
        for (TextSetting setting : TextSetting.ALL) {
            String otherwise = setting.equals(TextSetting.MIN_INSYNC_REPLICAS)
                    ? Integer.toString(TextSetting.majorityOf(topic.replicationFactor()))
                    : setting.defaultValue();
            settings.add(in(topic, setting.key(), otherwise, false, typeOf(setting)));
        }
        return settings;
    }

    private static TopicSetting in(Topic topic, String name, String otherwise, boolean readOnly, byte type) {
        return new TopicSetting(
                name,
                topic.config().getOrDefault(name, otherwise),
                readOnly,
                topic.config().containsKey(name) ? SET_FOR_TOPIC : DEFAULT,
                type);
    }

    private static byte typeOf(TextSetting setting) {
        return switch (setting.type()) {
            case BOOLEAN -> BOOLEAN;
            case INT -> INT;
            case LONG -> LONG;
            case FRACTION -> FRACTION;
            case TEXT -> STRING;
            case LIST -> LIST;
        };
    }
}
