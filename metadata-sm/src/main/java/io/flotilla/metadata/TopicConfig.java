package io.flotilla.metadata;

import io.flotilla.protocol.text.DurationText;
import io.flotilla.protocol.text.SizeText;
import io.flotilla.protocol.text.UnclearText;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.rules.CleanupSettings;
import io.flotilla.raftlog.partition.rules.RetentionSettings;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The integer settings of a topic; {@link TextSetting} has the others. They have Kafka's names where they have Kafka's
 * meaning.
 */
public enum TopicConfig {
    /** A segment file rolls before it would grow past this, in bytes. */
    SEGMENT_BYTES(
            "segment.bytes", Unit.BYTES, 64 << 10, Integer.MAX_VALUE, PartitionSettings.DEFAULT.segmentBytesMax()),
    /** Largest record batch accepted, in bytes, header included; its default is lower where segments are smaller. */
    MAX_MESSAGE_BYTES("max.message.bytes", Unit.BYTES, 0, Integer.MAX_VALUE, PartitionSettings.DEFAULT.batchBytesMax()),
    /** A segment may be deleted when its latest record is older, in milliseconds; -1 for no limit. */
    RETENTION_MS("retention.ms", Unit.MILLIS, -1, Long.MAX_VALUE, RetentionSettings.DEFAULT.retentionMillis()),
    /**
     * The oldest segments of a partition may be deleted while the remainder is at least this large, in bytes; negative for no limit.
     */
    RETENTION_BYTES(
            "retention.bytes", Unit.BYTES, Long.MIN_VALUE, Long.MAX_VALUE, RetentionSettings.DEFAULT.retentionBytes()),
    /** A segment rolls when its first record is this old, in milliseconds. */
    SEGMENT_MS("segment.ms", Unit.MILLIS, 1, Long.MAX_VALUE, 604_800_000),
    /** A tombstone is retained at least this long after its first compaction, in milliseconds. */
    DELETE_RETENTION_MS("delete.retention.ms", Unit.MILLIS, 0, Long.MAX_VALUE, 86_400_000),
    /** Compaction leaves younger records alone, in milliseconds. */
    MIN_COMPACTION_LAG_MS("min.compaction.lag.ms", Unit.MILLIS, 0, Long.MAX_VALUE, 0),
    /** An older record makes compaction due, in milliseconds. */
    MAX_COMPACTION_LAG_MS("max.compaction.lag.ms", Unit.MILLIS, 1, Long.MAX_VALUE, Long.MAX_VALUE);

    /** The largest segment. A topic may ask for more, as it can in Kafka. */
    public static final int SEGMENT_BYTES_LIMIT = 1 << 30;

    /** The lowest batch limit that a partition has. */
    public static final int BATCH_BYTES_MIN = 1 << 10;

    /** The unit of a setting. */
    private enum Unit {
        BYTES,
        MILLIS
    }

    private final String key;
    private final Unit unit;
    private final long min;
    private final long max;
    private final long defaultValue;

    TopicConfig(String key, Unit unit, long min, long max, long defaultValue) {
        this.key = key;
        this.unit = unit;
        this.min = min;
        this.max = max;
        this.defaultValue = defaultValue;
    }

    /** The setting's name in requests and output. */
    public String key() {
        return key;
    }

    public long min() {
        return min;
    }

    public long max() {
        return max;
    }

    public long defaultValue() {
        return defaultValue;
    }

    public static Optional<TopicConfig> ofKey(String key) {
        return Arrays.stream(values())
                .filter(setting -> setting.key.equals(key))
                .findFirst();
    }

    /** Returns the names of all settings that have an effect. */
    public static List<String> keys() {
        return Stream.concat(
                        Arrays.stream(values()).map(TopicConfig::key),
                        Stream.of(TextSetting.CLEANUP_POLICY.key(), TextSetting.DIRTY_RATIO.key()))
                .toList();
    }

    /** Tells whether topics can have a setting in a cluster at this feature level. */
    public static boolean exists(String key, int featureLevel) {
        if (key.equals(TextSetting.INTERNAL_SEGMENT_BYTES.key())) {
            return Feature.KAFKA_SETTING_VALUES.isEnabledAt(featureLevel);
        }
        return Feature.KAFKA_TOPIC_SETTINGS.isEnabledAt(featureLevel)
                ? ofKey(key).isPresent() || TextSetting.ofKey(key).isPresent()
                : ofKey(key)
                        .filter(EnumSet.range(SEGMENT_BYTES, RETENTION_BYTES)::contains)
                        .isPresent();
    }

    /**
     * Parses user input such as {@code 7d} or {@code 128MiB}. Only the number is stored in a topic, so that replicas of
     * every release can read it.
     *
     * @throws UnclearText if it is not an integer with an optional matching unit
     */
    public long parse(String written) {
        return unit == Unit.BYTES ? SizeText.parse(written) : DurationText.count(written, ChronoUnit.MILLIS);
    }

    /**
     * Returns the effective value.
     *
     * @throws IllegalArgumentException if the map holds something that is not a whole number from min to max; the
     *     rules let no such value into an image
     */
    public long in(Map<String, String> config) {
        String text = config.get(key);
        if (text == null) {
            return defaultValue;
        }
        long value;
        try {
            value = Long.parseLong(text);
        } catch (NumberFormatException malformed) {
            throw new IllegalArgumentException(refusal(text), malformed);
        }
        if (value < min || value > max) {
            throw new IllegalArgumentException(refusal(text));
        }
        return value;
    }

    private String refusal(String text) {
        return key + " '" + text + "' is not a whole number from " + min + " to " + max;
    }

    /**
     * Returns a partition's size limits: the values of the settings, or the nearest that a partition can have. A batch
     * is never larger than a segment.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public static PartitionSettings settingsOf(Map<String, String> config) {
        int segmentBytes = segmentBytesOf(config);
        long batchBytes =
                Math.min(MAX_MESSAGE_BYTES.in(config), Math.min(segmentBytes, PartitionSettings.BATCH_BYTES_LIMIT));
        return new PartitionSettings(segmentBytes, Math.toIntExact(Math.max(BATCH_BYTES_MIN, batchBytes)));
    }

    static int segmentBytesOf(Map<String, String> config) {
        return Math.toIntExact(Math.min(SEGMENT_BYTES.in(config), SEGMENT_BYTES_LIMIT));
    }

    /**
     * Returns the default values of the settings that a topic does not set, by key. Compaction settings are included
     * only for a compacted topic.
     */
    public static Map<String, String> defaultsFor(Map<String, String> config) {
        Map<String, String> defaults = new TreeMap<>();
        boolean compacted = TextSetting.hasPolicy(config, TextSetting.COMPACT);
        defaults.put(TextSetting.CLEANUP_POLICY.key(), TextSetting.CLEANUP_POLICY.defaultValue());
        if (compacted) {
            defaults.put(TextSetting.DIRTY_RATIO.key(), TextSetting.DIRTY_RATIO.defaultValue());
        }
        defaults.keySet().removeAll(config.keySet());
        for (TopicConfig setting : EnumSet.range(SEGMENT_BYTES, compacted ? MAX_COMPACTION_LAG_MS : SEGMENT_MS)) {
            if (!config.containsKey(setting.key)) {
                long value = setting == MAX_MESSAGE_BYTES ? settingsOf(config).batchBytesMax() : setting.defaultValue;
                defaults.put(setting.key, Long.toString(value));
            }
        }
        return defaults;
    }

    /**
     * Returns a topic's retention.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public static RetentionSettings retentionOf(Map<String, String> config) {
        return TextSetting.hasPolicy(config, TextSetting.DELETE)
                ? new RetentionSettings(
                        RETENTION_MS.in(config), Math.max(RetentionSettings.UNLIMITED, RETENTION_BYTES.in(config)))
                : new RetentionSettings(RetentionSettings.UNLIMITED, RetentionSettings.UNLIMITED);
    }

    static CleanupSettings cleanupOf(Map<String, String> config) {
        return new CleanupSettings(
                SEGMENT_MS.in(config),
                TextSetting.hasPolicy(config, TextSetting.COMPACT),
                Double.parseDouble(TextSetting.DIRTY_RATIO.in(config)),
                MIN_COMPACTION_LAG_MS.in(config),
                MAX_COMPACTION_LAG_MS.in(config),
                DELETE_RETENTION_MS.in(config));
    }
}
