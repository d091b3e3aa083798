package io.flotilla.metadata.access;

import java.util.Arrays;
import java.util.Optional;

/** An ACL operation, with Kafka's name and code. */
public enum Operation {
    /** Matches every operation. */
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

    /** Returns whether this is the other operation or ALL. */
    boolean covers(Operation other) {
        return this == ALL || this == other;
    }

    /** Returns whether permission for this operation implies the other. */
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
