package io.flotilla.client;

/**
 * A resource is what a rule is about. It need not exist.
 *
 * @param name     in a rule, {@code *} without {@code prefixed} means all of the type
 * @param prefixed whether every name that begins with {@code name} is meant
 */
public record AccessResource(Type type, String name, boolean prefixed) {
    /** The name is Kafka's. */
    public static final AccessResource CLUSTER = new AccessResource(Type.CLUSTER, "kafka-cluster", false);

    /** Resources are of these kinds. */
    public enum Type {
        TOPIC,
        GROUP,
        CLUSTER,
        /** Kept for Kafka's tools. */
        TRANSACTIONAL_ID,
        /** One that this client does not know, told by a newer broker. */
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

    /** Means every name that begins with this one. */
    public AccessResource asPrefix() {
        return new AccessResource(type, name, true);
    }
}
