package io.flotilla.metadata.access;

import java.util.Arrays;
import java.util.Optional;

/** Says what is done to a resource. The names and numbers are Kafka's. */
public enum Operation {
    /** A rule with this holds for every operation. */
    ALL(2, "All"),
    READ(3, "Read"),
    WRITE(4, "Write"),
    CREATE(5, "Create"),
    DELETE(6, "Delete"),
    ALTER(7, "Alter"),
    DESCRIBE(8, "Describe"),
    CLUSTER_ACTION(9, "ClusterAction"),
    DESCRIBE_CONFIGS(10, "DescribeConfigs"),
    ALTER_CONFIGS(11, "AlterConfigs"),
    IDEMPOTENT_WRITE(12, "IdempotentWrite");

    private final byte code;
    private final String text;

    Operation(int code, String text) {
        this.code = (byte) code;
        this.text = text;
    }

    public static Optional<Operation> ofCode(int code) {
        return Arrays.stream(values()).filter(known -> known.code == code).findFirst();
    }

    public byte code() {
        return code;
    }

    /** Tells whether this is the other, or all. */
    boolean covers(Operation other) {
        return this == ALL || this == other;
    }

    /** Tells whether who is allowed this is allowed the other with it. */
    boolean implies(Operation other) {
        return switch (this) {
            case READ, WRITE, DELETE, ALTER -> other == DESCRIBE;
            case ALTER_CONFIGS -> other == DESCRIBE_CONFIGS;
            case ALL, CREATE, DESCRIBE, CLUSTER_ACTION, DESCRIBE_CONFIGS, IDEMPOTENT_WRITE -> false;
        };
    }

    @Override
    public String toString() {
        return text;
    }
}
