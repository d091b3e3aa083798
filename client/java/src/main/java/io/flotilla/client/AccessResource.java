package io.flotilla.client;

/**
 * The resource that an ACL applies to. It need not exist.
 *
 * @param name in an ACL, {@code *} without {@code prefixed} matches all resources of the type
 * @param prefixed whether it matches every name that begins with {@code name}
 */
public record AccessResource(Type type, String name, boolean prefixed) {
    /** The cluster, under the name that Kafka uses. */
    public static final AccessResource CLUSTER = new AccessResource(Type.CLUSTER, "kafka-cluster", false);

    /** The types of resources. */
    public enum Type {
        TOPIC,
        GROUP,
        CLUSTER,
        /** Accepted for compatibility with Kafka's tools. */
        TRANSACTIONAL_ID,
        /** A type of a newer broker that this client does not know. */
        UNKNOWN
    }

    public static AccessResource topic(String name) {
        return new AccessResource(Type.TOPIC, name, false);
    }

    public static AccessResource group(String name) {
        return new AccessResource(Type.GROUP, name, false);
    }

    public static AccessResource transactionalId(String name) {
        return new AccessResource(Type.TRANSACTIONAL_ID, name, false);
    }

    /** Returns a resource that matches every name that begins with this one. */
    public AccessResource asPrefix() {
        return new AccessResource(type, name, true);
    }
}
