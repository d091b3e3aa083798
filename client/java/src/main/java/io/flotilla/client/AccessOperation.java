package io.flotilla.client;

/** A rule allows or denies one of these. They are Kafka's. */
public enum AccessOperation {
    /** In a rule: every operation. */
    ALL,
    /** Records of a topic; being a member of a group and committing for it. */
    READ,
    /** Records to a topic. */
    WRITE,
    /** A topic; on the cluster, any topic. */
    CREATE,
    /** A topic or its records; a group or its offsets. */
    DELETE,
    /** A topic's partitions; on the cluster, brokers, replicas, users and rules. */
    ALTER,
    /** A rule that allows READ, WRITE, DELETE or ALTER allows this too. */
    DESCRIBE,
    /** Kept for Kafka's tools. */
    CLUSTER_ACTION,
    /** A rule that allows ALTER_CONFIGS allows this too. */
    DESCRIBE_CONFIGS,
    /** Settings of a topic; on the cluster, quotas. */
    ALTER_CONFIGS,
    /** On the cluster: getting a producer id, which WRITE on any topic allows too. */
    IDEMPOTENT_WRITE,
    /** One that this client does not know, told by a newer broker. */
    UNKNOWN
}
