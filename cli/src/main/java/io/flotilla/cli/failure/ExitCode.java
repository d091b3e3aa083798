package io.flotilla.cli.failure;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;

/** The exit codes of the command line. Scripts rely on the numbers, so their meanings never change. */
public enum ExitCode {
    OK(0, "success"),
    FAILED(1, "the operation failed"),
    USAGE(2, "the command line or one of its values is invalid"),
    NOT_FOUND(3, "the topic, partition, offset, broker, operation, group, user, ACL or quota does not exist"),
    CANNOT_CONNECT(4, "no broker is reachable at the bootstrap address"),
    NOT_AUTHORIZED(5, "authentication or authorization failed"),
    CONFLICT(6, "the request conflicts with the cluster's state, for example because the name is taken"),
    TIMEOUT(7, "timeout: the outcome of a request is unknown, and a long-running operation continues"),
    WARNINGS(8, "doctor has found problems, none of them critical"),
    CRITICAL(9, "doctor has found a critical problem"),
    INTERRUPTED(130, "interrupted by Ctrl-C");

    private final int number;
    private final String meaning;

    ExitCode(int number, String meaning) {
        this.number = number;
        this.meaning = meaning;
    }

    /** Exit status of the process, 0 to 255. */
    public int number() {
        return number;
    }

    public String meaning() {
        return meaning;
    }

    /** Returns the exit code for a failed request. A full cluster counts as a conflict with the cluster's state. */
    public static ExitCode of(LogException refused) {
        return Remedy.isClusterFull(refused) ? CONFLICT : of(refused.code());
    }

    /** Returns the exit code for an error code. */
    public static ExitCode of(ErrorCode code) {
        return switch (code) {
            case UNKNOWN_TOPIC,
                    UNKNOWN_PARTITION,
                    OFFSET_OUT_OF_RANGE,
                    UNKNOWN_BROKER,
                    UNKNOWN_OPERATION,
                    UNKNOWN_GROUP,
                    UNKNOWN_USER,
                    UNKNOWN_TRANSACTIONAL_ID -> NOT_FOUND;
            case NOT_AUTHENTICATED, NOT_AUTHORIZED -> NOT_AUTHORIZED;
            case INVALID_TOPIC_NAME,
                    INVALID_PARTITION_COUNT,
                    INVALID_CONFIG,
                    INVALID_REQUEST,
                    UNSUPPORTED_COMPRESSION,
                    OFFSET_METADATA_TOO_LARGE,
                    INVALID_TRANSACTION_TIMEOUT -> USAGE;
            // A replication factor that is too high would be valid on a larger cluster, so it is not a usage error.
            case TOPIC_ALREADY_EXISTS,
                    CONFLICT,
                    END_OFFSET_MISMATCH,
                    INVALID_REPLICATION_FACTOR,
                    OUT_OF_ORDER_SEQUENCE,
                    PRODUCER_FENCED,
                    UNKNOWN_PRODUCER,
                    UNKNOWN_MEMBER,
                    FENCED_MEMBER_EPOCH,
                    GROUP_NOT_EMPTY,
                    GROUP_FULL,
                    INSTANCE_IN_USE,
                    INVALID_TRANSACTION_STATE,
                    CONCURRENT_TRANSACTIONS,
                    TRANSACTION_ABORTABLE,
                    UNSTABLE_OFFSETS,
                    SECURITY_DISABLED -> CONFLICT;
            case BROKER_NOT_AVAILABLE -> CANNOT_CONNECT;
            case NO_QUORUM, TIMEOUT -> TIMEOUT;
            case INTERNAL,
                    NOT_LEADER,
                    LEADER_NOT_READY,
                    CORRUPT_BATCH,
                    INVALID_RECORD,
                    RECORD_TOO_LARGE,
                    OVERLOADED,
                    DISK_FULL,
                    STORAGE_FAILURE,
                    UNSUPPORTED_VERSION -> FAILED;
        };
    }
}
