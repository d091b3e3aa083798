package io.flotilla.metadata;

import java.util.List;
import java.util.Map;

/** The names of the {@link RuntimeSettings} other than the defaults in {@link TopicConfig}. They are Kafka's. */
public final class SettingNames {
    /** The bytes per second that a broker sends of the replicas in {@link TopicConfig#LEADER_THROTTLED_REPLICAS}. */
    public static final String LEADER_THROTTLED_RATE = "leader.replication.throttled.rate";

    /** The bytes per second that a broker fetches of the replicas in {@link TopicConfig#FOLLOWER_THROTTLED_REPLICAS}. */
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

    /**
     * Further settings of a group, which are stored without effect, with their lowest values. Streams applications set them whichever
     * protocol they use.
     */
    public static final Map<String, Integer> OF_STREAMS_GROUPS = Map.of(
            "streams.session.timeout.ms", 1,
            "streams.heartbeat.interval.ms", 1,
            "streams.num.standby.replicas", 0,
            "streams.initial.rebalance.delay.ms", 0,
            "streams.assignment.interval.ms", 0);

    private SettingNames() {}
}
