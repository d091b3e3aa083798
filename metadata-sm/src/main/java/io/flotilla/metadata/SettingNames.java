package io.flotilla.metadata;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The names of the {@link RuntimeSettings} that Flotilla understands. They are Kafka's. */
public final class SettingNames {
    /** The bytes per second that a broker sends of the replicas in {@link TextSetting#LEADER_THROTTLED_REPLICAS}. */
    public static final String LEADER_THROTTLED_RATE = "leader.replication.throttled.rate";

    /** The bytes per second that a broker fetches of the replicas in {@link TextSetting#FOLLOWER_THROTTLED_REPLICAS}. */
    public static final String FOLLOWER_THROTTLED_RATE = "follower.replication.throttled.rate";

    /** The throttles of a broker. Kafka's reassignment tool also sets the last one, which has no effect. */
    public static final List<String> RATES =
            List.of(LEADER_THROTTLED_RATE, FOLLOWER_THROTTLED_RATE, "replica.alter.log.dirs.io.max.bytes.per.second");

    /** The session timeout of a group's members that use Kafka's consumer protocol, in milliseconds. */
    public static final String GROUP_SESSION_TIMEOUT = "consumer.session.timeout.ms";

    /** The heartbeat interval of the same members, in milliseconds. */
    public static final String GROUP_HEARTBEAT_INTERVAL = "consumer.heartbeat.interval.ms";

    /** The settings of a group. */
    public static final List<String> OF_GROUPS = List.of(GROUP_HEARTBEAT_INTERVAL, GROUP_SESSION_TIMEOUT);

    /** Each broker setting that is a default for topics, with the name of the topic setting. */
    public static final Map<String, String> TOPIC_DEFAULTS = Map.ofEntries(
            Map.entry("compression.gzip.level", "compression.gzip.level"),
            Map.entry("compression.lz4.level", "compression.lz4.level"),
            Map.entry("compression.type", "compression.type"),
            Map.entry("compression.zstd.level", "compression.zstd.level"),
            Map.entry("log.cleaner.delete.retention.ms", "delete.retention.ms"),
            Map.entry("log.cleaner.max.compaction.lag.ms", "max.compaction.lag.ms"),
            Map.entry("log.cleaner.min.cleanable.ratio", "min.cleanable.dirty.ratio"),
            Map.entry("log.cleaner.min.compaction.lag.ms", "min.compaction.lag.ms"),
            Map.entry("log.cleanup.policy", "cleanup.policy"),
            Map.entry("log.flush.interval.messages", "flush.messages"),
            Map.entry("log.flush.interval.ms", "flush.ms"),
            Map.entry("log.index.interval.bytes", "index.interval.bytes"),
            Map.entry("log.index.size.max.bytes", "segment.index.bytes"),
            Map.entry("log.local.retention.bytes", "local.retention.bytes"),
            Map.entry("log.local.retention.ms", "local.retention.ms"),
            Map.entry("log.message.timestamp.after.max.ms", "message.timestamp.after.max.ms"),
            Map.entry("log.message.timestamp.before.max.ms", "message.timestamp.before.max.ms"),
            Map.entry("log.message.timestamp.type", "message.timestamp.type"),
            Map.entry("log.preallocate", "preallocate"),
            Map.entry("log.retention.bytes", "retention.bytes"),
            Map.entry("log.retention.ms", "retention.ms"),
            Map.entry("log.roll.jitter.ms", "segment.jitter.ms"),
            Map.entry("log.roll.ms", "segment.ms"),
            Map.entry("log.segment.bytes", "segment.bytes"),
            Map.entry("log.segment.delete.delay.ms", "file.delete.delay.ms"),
            Map.entry("message.max.bytes", "max.message.bytes"),
            Map.entry("min.insync.replicas", "min.insync.replicas"),
            Map.entry("unclean.leader.election.enable", "unclean.leader.election.enable"));

    private SettingNames() {}

    /** Returns the topic setting whose default a broker setting is. */
    public static Optional<String> topicKeyOf(String brokerName) {
        return Optional.ofNullable(TOPIC_DEFAULTS.get(brokerName));
    }

    /** Returns the broker setting that is the default of a topic setting. */
    public static Optional<String> brokerNameOf(String topicKey) {
        return TOPIC_DEFAULTS.entrySet().stream()
                .filter(names -> names.getValue().equals(topicKey))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
