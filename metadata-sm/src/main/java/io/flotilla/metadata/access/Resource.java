package io.flotilla.metadata.access;

import java.util.Arrays;
import java.util.Optional;

/** The resource that a request accesses. It need not exist. */
public record Resource(Type type, String name) {
    public static final Resource CLUSTER = new Resource(Type.CLUSTER, "kafka-cluster");

    /** The numbers are Kafka's. */
    public enum Type {
        TOPIC(2),
        GROUP(3),
        CLUSTER(4),
        TRANSACTIONAL_ID(5);

        private final byte code;

        Type(int code) {
            this.code = (byte) code;
        }

        public static Optional<Type> ofCode(int code) {
            return Arrays.stream(values()).filter(known -> known.code == code).findFirst();
        }

        public byte code() {
            return code;
        }
    }

    public static Resource topic(String name) {
        return new Resource(Type.TOPIC, name);
    }

    public static Resource group(String name) {
        return new Resource(Type.GROUP, name);
    }

    public static Resource transactionalId(String name) {
        return new Resource(Type.TRANSACTIONAL_ID, name);
    }
}
