package io.flotilla.metadata;

/**
 * The limits that the rules enforce, so that no command can grow the image beyond what every broker can keep in memory.
 */
public final class Limits {
    /** Brokers ever registered. */
    public static final int BROKERS_MAX = 1_000;

    /** Partitions of one topic. */
    public static final int TOPIC_PARTITIONS_MAX = 10_000;

    /**
     * Replicas of one partition. Each one adds to the cost of every append, and quorums beyond nine have no practical
     * use.
     */
    public static final int REPLICATION_FACTOR_MAX = 15;

    /** Partitions of all topics below feature level 5, including deleted ones until they are purged. */
    public static final int CLUSTER_PARTITIONS_MAX = 100_000;

    /** The same from feature level 5. LimitsTest checks that an image with that many encodes to less than 16 MiB. */
    public static final int LARGE_CLUSTER_PARTITIONS_MAX = 200_000;

    /** Characters of a topic's name, so that it fits in a file name together with a partition number. */
    public static final int TOPIC_NAME_LENGTH_MAX = 249;

    /**
     * Reports in one command. LimitsTest checks that the command encodes to less than 512 KiB, half of a Raft entry's
     * limit.
     */
    public static final int LEADER_REPORTS_MAX = 5_000;

    /** Producer ids allocated by one command. */
    public static final int PRODUCER_IDS_MAX = 1_000_000;

    /** Concurrently running operations. */
    public static final int OPERATIONS_RUNNING_MAX = 20;

    /** Ended operations that are retained. */
    public static final int OPERATIONS_ENDED_KEPT = 100;

    /** Characters of the reason for which an operation ended. */
    public static final int OPERATION_MESSAGE_LENGTH_MAX = 1_000;

    /** Targets in one command. */
    public static final int TARGETS_MAX = 1_000;

    /** Longest time in milliseconds that a deleted topic can be kept: a year. */
    public static final long DELETE_GRACE_MILLIS_MAX = 365L * 24 * 3_600 * 1_000;

    /** Values of run-time settings, of the cluster, its brokers and its groups together. */
    public static final int RUNTIME_SETTINGS_MAX = 5_000;

    /** Characters of a run-time setting's name, of its value, and of the name of its group. */
    public static final int RUNTIME_SETTING_LENGTH_MAX = 255;

    /** Users with a password. */
    public static final int USERS_MAX = 10_000;

    /** ACLs in a cluster. */
    public static final int ACLS_MAX = 10_000;

    /** Users, client ids and pairs of them that have a quota. */
    public static final int QUOTA_SUBJECTS_MAX = 10_000;

    /** Characters of a user name, of a resource name in an ACL, and of a client id in a quota. */
    public static final int ACCESS_NAME_LENGTH_MAX = 255;

    /** The minimum iteration count that RFC 7677 asks for. */
    public static final int SCRAM_ITERATIONS_MIN = 4_096;

    /** The maximum iteration count that Kafka accepts. */
    public static final int SCRAM_ITERATIONS_MAX = 16_384;

    /** Bytes of a salt. */
    public static final int SCRAM_SALT_BYTES_MAX = 128;

    /** The largest segment. A topic may ask for more, as it can in Kafka. */
    public static final int SEGMENT_BYTES_MAX = 1 << 30;

    /** The lowest batch limit that a partition has. */
    public static final int BATCH_BYTES_MIN = 1 << 10;

    private Limits() {}
}
