package io.flotilla.client;

/** An operation that an ACL allows or denies. The operations are Kafka's. */
public enum AccessOperation {
    /** In an ACL: every operation. */
    ALL,
    /** Read a topic's records; join a group and commit its offsets. */
    READ,
    /** Write records to a topic. */
    WRITE,
    /** Create a topic; on the cluster, create any topic. */
    CREATE,
    /** Delete a topic or its records, or a group or its offsets. */
    DELETE,
    /** Add partitions to a topic; on the cluster, change brokers, replicas, users and ACLs. */
    ALTER,
    /** Describe a resource. An ACL that allows READ, WRITE, DELETE or ALTER implies it. */
    DESCRIBE,
    /** Accepted for compatibility with Kafka's tools. */
    CLUSTER_ACTION,
    /** Read settings. An ACL that allows ALTER_CONFIGS implies it. */
    DESCRIBE_CONFIGS,
    /** Change a topic's settings; on the cluster, change quotas. */
    ALTER_CONFIGS,
    /** On the cluster: get a producer id. WRITE on any topic implies it. */
    IDEMPOTENT_WRITE,
    /** An operation of a newer broker that this client does not know. */
    UNKNOWN
}
