package io.flotilla.metadata.group;

/**
 * The limits that the rules enforce, so that no command can grow the groups beyond what every voter can keep in memory.
 */
public final class GroupLimits {
    /** Groups below feature level 5; see {@link GroupCapacity}. */
    public static final int GROUPS_MAX = 10_000;

    /** With more groups than this, a group that changes keeps only its last rebalance, to leave space for offsets. */
    public static final int GROUPS_WITH_HISTORY_MAX = 10_000;

    /**
     * The name that a Kafka client gives to a group, in bytes of UTF-8: the longest string of its protocol. From feature
     * level 5 on it replaces, for these clients, the limits below on names, ids, subscriptions and metadata.
     */
    public static final int KAFKA_NAME_BYTES_MAX = Short.MAX_VALUE;

    /** Members of one group, including static members that have left temporarily. */
    public static final int MEMBERS_MAX = 1_000;

    /** Topics to which one member subscribes. */
    public static final int SUBSCRIPTION_TOPICS_MAX = 1_000;

    /** Characters of a group's name, of an instance id and of a client id. */
    public static final int NAME_LENGTH_MAX = 249;

    /** Characters of a member's id. */
    public static final int MEMBER_ID_LENGTH_MAX = 64;

    /** Metadata of one committed offset, in bytes of UTF-8. */
    public static final int METADATA_BYTES_MAX = 4_096;

    /** Partitions in one commit. */
    public static final int COMMIT_PARTITIONS_MAX = 1_000;

    /**
     * The size of all groups together below feature level 5, by the estimates below: about 250,000 committed offsets. A metadata snapshot
     * includes them and is sent between voters in one message; LimitsTest checks that the groups encode to less than 52
     * MiB.
     */
    public static final long BYTES_MAX = 16L << 20;

    /** The size of a group, a member, an offset or a rebalance, without its strings. */
    static final int ENTRY_BYTES = 64;

    static final int TOPIC_BYTES = 4;
    static final int PARTITION_BYTES = 24;

    private GroupLimits() {}
}
