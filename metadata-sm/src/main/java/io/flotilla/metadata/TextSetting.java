package io.flotilla.metadata;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A topic setting that is stored as text. Many are Kafka settings that applications set routinely and that have no effect
 * here.
 *
 * @param allowed the values of its type that Kafka accepts
 */
public record TextSetting(String key, Effect effect, Type type, String defaultValue, Allowed allowed) {
    public static final String COMPACT = "compact";
    public static final String DELETE = "delete";

    private static final String NEVER = Long.toString(Long.MAX_VALUE);
    private static final Allowed ANY = new Allowed(value -> true, "");
    private static final Pattern THROTTLED_REPLICA = Pattern.compile("[0-9]+:[0-9]+");
    private static final Allowed REPLICAS = new Allowed(
            value -> value.equals("*") || itemsOf(value).stream().allMatch(THROTTLED_REPLICA.asMatchPredicate()),
            "* or a list such as 0:1,0:2 of partitions with brokers");

    public static final TextSetting CLEANUP_POLICY =
            new TextSetting("cleanup.policy", Effect.IN_FORCE, Type.LIST, DELETE, ANY);
    public static final TextSetting DIRTY_RATIO =
            new TextSetting("min.cleanable.dirty.ratio", Effect.IN_FORCE, Type.FRACTION, "0.5", ANY);

    /** Whatever its value, a record is acknowledged when a majority of the replicas has it. */
    public static final TextSetting MIN_INSYNC_REPLICAS = ignored("min.insync.replicas", Type.INT, "1", from(1));

    public static final TextSetting TIMESTAMP_TYPE = new TextSetting(
            "message.timestamp.type", Effect.IN_FORCE, Type.TEXT, "CreateTime", oneOf("CreateTime", "LogAppendTime"));
    public static final TextSetting COMPRESSION_TYPE = inForce(
            "compression.type",
            Type.TEXT,
            "producer",
            oneOf("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"));
    public static final TextSetting GZIP_LEVEL = inForce(
            "compression.gzip.level", Type.INT, "-1", new Allowed(value -> value.matches("-1|[1-9]"), "-1, or 1 to 9"));
    public static final TextSetting LZ4_LEVEL = inForce("compression.lz4.level", Type.INT, "9", between(1, 17));
    public static final TextSetting ZSTD_LEVEL =
            inForce("compression.zstd.level", Type.INT, "3", between(-131_072, 22));
    public static final TextSetting TIMESTAMP_BEFORE_MAX_MS =
            inForce("message.timestamp.before.max.ms", Type.LONG, NEVER, from(0));
    public static final TextSetting TIMESTAMP_AFTER_MAX_MS =
            inForce("message.timestamp.after.max.ms", Type.LONG, NEVER, from(0));
    public static final TextSetting LEADER_THROTTLED_REPLICAS =
            new TextSetting("leader.replication.throttled.replicas", Effect.IN_FORCE, Type.LIST, "", REPLICAS);
    public static final TextSetting FOLLOWER_THROTTLED_REPLICAS =
            new TextSetting("follower.replication.throttled.replicas", Effect.IN_FORCE, Type.LIST, "", REPLICAS);

    /** Kafka 4 no longer has it. */
    public static final TextSetting TIMESTAMP_DIFFERENCE_MAX =
            ignored("message.timestamp.difference.max.ms", Type.LONG, NEVER, from(0));

    /** Kafka has it for its tests, and does not list it. */
    public static final TextSetting INTERNAL_SEGMENT_BYTES = ignored("internal.segment.bytes", Type.INT, "", ANY);

    private static final TextSetting UNCLEAN_ELECTION =
            ignored("unclean.leader.election.enable", Type.BOOLEAN, "false", ANY);
    private static final TextSetting REMOTE_STORAGE = ignored(
            "remote.storage.enable",
            Type.BOOLEAN,
            "false",
            new Allowed("false"::equals, "false, since there is no tiered storage"));

    public static final List<TextSetting> ALL = List.of(
            CLEANUP_POLICY,
            DIRTY_RATIO,
            MIN_INSYNC_REPLICAS,
            TIMESTAMP_TYPE,
            UNCLEAN_ELECTION,
            REMOTE_STORAGE,
            COMPRESSION_TYPE,
            GZIP_LEVEL,
            LZ4_LEVEL,
            ZSTD_LEVEL,
            ignored("flush.messages", Type.LONG, NEVER, from(1)),
            ignored("flush.ms", Type.LONG, NEVER, from(0)),
            ignored("index.interval.bytes", Type.INT, "4096", from(0)),
            ignored("segment.index.bytes", Type.INT, "10485760", from(4)),
            ignored("segment.jitter.ms", Type.LONG, "0", from(0)),
            ignored("preallocate", Type.BOOLEAN, "false", ANY),
            ignored("file.delete.delay.ms", Type.LONG, "60000", from(0)),
            TIMESTAMP_BEFORE_MAX_MS,
            TIMESTAMP_AFTER_MAX_MS,
            TIMESTAMP_DIFFERENCE_MAX,
            ignored("local.retention.ms", Type.LONG, "-2", from(-2)),
            ignored("local.retention.bytes", Type.LONG, "-2", from(-2)),
            ignored("remote.log.copy.disable", Type.BOOLEAN, "false", ANY),
            ignored("remote.log.delete.on.disable", Type.BOOLEAN, "false", ANY),
            LEADER_THROTTLED_REPLICAS,
            FOLLOWER_THROTTLED_REPLICAS,
            INTERNAL_SEGMENT_BYTES);

    /** Below feature level 5 these can have only their defaults. */
    private static final List<TextSetting> ONCE_FIXED = List.of(TIMESTAMP_TYPE, UNCLEAN_ELECTION, REMOTE_STORAGE);

    private static final int LENGTH_MAX = Short.MAX_VALUE;
    private static final int LENGTH_MAX_BELOW_FIFTH = 4_096;

    /** The effect of a setting. */
    public enum Effect {
        IN_FORCE,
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
        LIST("[a-z0-9:*,]*", "a comma-separated list");

        private final Pattern form;
        private final String description;

        Type(String form, String description) {
            this.form = Pattern.compile(form);
            this.description = description;
        }

        /** Returns whether a value of the right form is small enough. */
        private boolean holds(String value) {
            return (this != INT && this != LONG)
                    || new BigInteger(value).bitLength() < (this == INT ? Integer.SIZE : Long.SIZE);
        }
    }

    /**
     * A set of values.
     *
     * @param description completes "write ..."
     */
    public record Allowed(Predicate<String> contains, String description) {}

    private static TextSetting inForce(String key, Type type, String defaultValue, Allowed allowed) {
        return new TextSetting(key, Effect.IN_FORCE, type, defaultValue, allowed);
    }

    private static TextSetting ignored(String key, Type type, String defaultValue, Allowed allowed) {
        return new TextSetting(key, Effect.NONE, type, defaultValue, allowed);
    }

    private static Allowed from(long min) {
        return new Allowed(value -> Long.parseLong(value) >= min, min + " or more");
    }

    private static Allowed between(long min, long max) {
        return new Allowed(value -> Long.parseLong(value) >= min && Long.parseLong(value) <= max, min + " to " + max);
    }

    private static Allowed oneOf(String... words) {
        return new Allowed(List.of(words)::contains, "one of " + String.join(", ", words));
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

    /** Returns the stored form of a value, without insignificant whitespace, capitals and plus signs. */
    public String normalize(String written) {
        String value = type == Type.TEXT ? written.strip() : written.strip().toLowerCase(Locale.ROOT);
        return switch (type) {
            case LIST -> String.join(",", itemsOf(value));
            case INT, LONG, FRACTION -> value.replaceFirst("^\\+(?=[0-9.])", "");
            case BOOLEAN, TEXT -> value;
        };
    }

    /** Returns an error message with a remedy if Kafka would reject the value. */
    public Optional<String> validate(String value) {
        return validateForm(value, LENGTH_MAX).or(() -> {
            if (!type.holds(value)) {
                return Optional.of(named(value) + "has too many digits; write a smaller number");
            }
            return allowed.contains().test(value)
                    ? Optional.empty()
                    : Optional.of(named(value) + "is not allowed; write " + allowed.description());
        });
    }

    /** Validates a value by the rules below feature level 5, for a topic with this replication factor. */
    public Optional<String> validate(String value, int replicationFactor) {
        return validateForm(value, LENGTH_MAX_BELOW_FIFTH).or(() -> {
            int majority = majorityOf(replicationFactor);
            if (equals(MIN_INSYNC_REPLICAS) && Long.parseLong(value) > majority) {
                return Optional.of(named(value) + "is more than the majority of the replicas, " + majority
                        + ", which every acknowledged record is on; leave it out, or add replicas");
            }
            return ONCE_FIXED.contains(this) && !value.equals(defaultValue)
                    ? Optional.of(named(value) + "is not supported, it is always " + defaultValue + "; leave it out")
                    : Optional.empty();
        });
    }

    private Optional<String> validateForm(String value, int lengthMax) {
        if (value.length() > lengthMax) {
            return Optional.of(key + " has " + value.length() + " characters; give it " + lengthMax + " at most");
        }
        if (equals(CLEANUP_POLICY) && !List.of(COMPACT, DELETE).containsAll(itemsOf(value))) {
            return Optional.of(named(value) + "is unknown; write delete, compact or compact,delete");
        }
        return type.form.matcher(value).matches()
                ? Optional.empty()
                : Optional.of(named(value) + "is not " + type.description);
    }

    private String named(String value) {
        return key + " '" + value + "' ";
    }
}
