package io.flotilla.metadata;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A topic setting that is stored as text. Most are Kafka settings that applications set routinely and that have no
 * effect here.
 */
public record TextSetting(String key, Effect effect, Type type, String defaultValue) {
    public static final String COMPACT = "compact";
    public static final String DELETE = "delete";

    public static final TextSetting CLEANUP_POLICY =
            new TextSetting("cleanup.policy", Effect.IN_FORCE, Type.LIST, DELETE);
    public static final TextSetting DIRTY_RATIO =
            new TextSetting("min.cleanable.dirty.ratio", Effect.IN_FORCE, Type.FRACTION, "0.5");

    /** Any number up to a majority of the topic's replicas is always satisfied. */
    public static final TextSetting MIN_INSYNC_REPLICAS =
            new TextSetting("min.insync.replicas", Effect.FIXED, Type.INT, "1");

    private static final String NEVER = Long.toString(Long.MAX_VALUE);
    private static final int LENGTH_MAX = 4_096;

    public static final List<TextSetting> ALL = List.of(
            CLEANUP_POLICY,
            DIRTY_RATIO,
            MIN_INSYNC_REPLICAS,
            new TextSetting("message.timestamp.type", Effect.FIXED, Type.TEXT, "CreateTime"),
            new TextSetting("unclean.leader.election.enable", Effect.FIXED, Type.BOOLEAN, "false"),
            new TextSetting("remote.storage.enable", Effect.FIXED, Type.BOOLEAN, "false"),
            ignored("compression.type", Type.TEXT, "producer"),
            ignored("compression.gzip.level", Type.INT, "-1"),
            ignored("compression.lz4.level", Type.INT, "9"),
            ignored("compression.zstd.level", Type.INT, "3"),
            ignored("flush.messages", Type.LONG, NEVER),
            ignored("flush.ms", Type.LONG, NEVER),
            ignored("index.interval.bytes", Type.INT, "4096"),
            ignored("segment.index.bytes", Type.INT, "10485760"),
            ignored("segment.jitter.ms", Type.LONG, "0"),
            ignored("preallocate", Type.BOOLEAN, "false"),
            ignored("file.delete.delay.ms", Type.LONG, "60000"),
            ignored("message.timestamp.before.max.ms", Type.LONG, NEVER),
            ignored("message.timestamp.after.max.ms", Type.LONG, NEVER),
            ignored("message.timestamp.difference.max.ms", Type.LONG, NEVER),
            ignored("local.retention.ms", Type.LONG, "-2"),
            ignored("local.retention.bytes", Type.LONG, "-2"),
            ignored("remote.log.copy.disable", Type.BOOLEAN, "false"),
            ignored("remote.log.delete.on.disable", Type.BOOLEAN, "false"),
            ignored("leader.replication.throttled.replicas", Type.LIST, ""),
            ignored("follower.replication.throttled.replicas", Type.LIST, ""));

    /** The effect of a setting. */
    public enum Effect {
        IN_FORCE,
        /** It is accepted only if its value describes the fixed behavior. */
        FIXED,
        /** It is stored and shown, and has no effect. */
        NONE
    }

    /** The syntax of a value. */
    public enum Type {
        BOOLEAN("true|false", "true or false"),
        INT("-?[0-9]{1,10}", "a whole number"),
        LONG("-?[0-9]{1,19}", "a whole number"),
        FRACTION("0|0?\\.[0-9]+|1(\\.0*)?|[0-9](\\.[0-9]+)?[eE]-[1-9][0-9]?", "a number from 0 to 1, such as 0.5"),
        TEXT("[A-Za-z0-9]+", "a word"),
        LIST("[a-z0-9:*,]*", "a list with commas");

        private final Pattern form;
        private final String description;

        Type(String form, String description) {
            this.form = Pattern.compile(form);
            this.description = description;
        }
    }

    private static TextSetting ignored(String key, Type type, String defaultValue) {
        return new TextSetting(key, Effect.NONE, type, defaultValue);
    }

    public static Optional<TextSetting> ofKey(String key) {
        return ALL.stream().filter(setting -> setting.key.equals(key)).findFirst();
    }

    public static int majorityOf(int replicationFactor) {
        return replicationFactor / 2 + 1;
    }

    public static List<String> itemsOf(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .distinct()
                .toList();
    }

    static boolean hasPolicy(Map<String, String> config, String policy) {
        return CLEANUP_POLICY.in(config).contains(policy);
    }

    public String in(Map<String, String> config) {
        return config.getOrDefault(key, defaultValue);
    }

    /** Returns the stored form of a value, without insignificant whitespace and capitals. */
    public String normalize(String written) {
        String value = type == Type.TEXT ? written.strip() : written.strip().toLowerCase(Locale.ROOT);
        return type == Type.LIST ? String.join(",", itemsOf(value)) : value;
    }

    /** Returns an error message with a remedy if the value is invalid for a topic with this replication factor. */
    public Optional<String> validate(String value, int replicationFactor) {
        if (value.length() > LENGTH_MAX) {
            return Optional.of(key + " has " + value.length() + " characters; give it " + LENGTH_MAX + " at most");
        }
        String named = key + " '" + value + "' ";
        if (equals(CLEANUP_POLICY) && !List.of(COMPACT, DELETE).containsAll(itemsOf(value))) {
            return Optional.of(named + "is unknown; write delete, compact or compact,delete");
        }
        if (!type.form.matcher(value).matches()) {
            return Optional.of(named + "is not " + type.description);
        }
        if (equals(MIN_INSYNC_REPLICAS)) {
            int majority = majorityOf(replicationFactor);
            return Long.parseLong(value) <= majority
                    ? Optional.empty()
                    : Optional.of(named + "is more than the majority of the replicas, " + majority
                            + ", which every acknowledged record is on; leave it out, or add replicas");
        }
        return effect == Effect.FIXED && !value.equals(defaultValue)
                ? Optional.of(named + "is not offered, it is always " + defaultValue + "; leave it out")
                : Optional.empty();
    }
}
