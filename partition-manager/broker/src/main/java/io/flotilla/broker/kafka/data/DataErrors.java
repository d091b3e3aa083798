package io.flotilla.broker.kafka.data;

import io.flotilla.broker.kafka.Denial;
import io.flotilla.protocol.error.LogException;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.concurrent.CompletionException;

/**
 * Maps failures of reads and appends to Kafka errors. The mapping depends on the request: an error that a producer retries can be
 * fatal for a consumer, and a transient failure must not get an error that is fatal for both.
 */
public final class DataErrors {
    private DataErrors() {}

    /** Unwraps a failure from a future. */
    public static Throwable causeOf(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }

    /** Returns the error for a failed append. */
    static Errors ofAppend(Throwable failure) {
        if (!(causeOf(failure) instanceof LogException refused)) {
            return Errors.UNKNOWN_SERVER_ERROR;
        }
        return switch (refused.code()) {
            case NOT_LEADER, LEADER_NOT_READY, BROKER_NOT_AVAILABLE -> Errors.NOT_LEADER_OR_FOLLOWER;
            case OVERLOADED -> Errors.NOT_ENOUGH_REPLICAS;
            case NO_QUORUM, TIMEOUT -> Errors.REQUEST_TIMED_OUT;
            case STORAGE_FAILURE, DISK_FULL -> Errors.KAFKA_STORAGE_ERROR;
            case UNKNOWN_TOPIC -> unknownTopic(refused);
            case UNKNOWN_PARTITION -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case CORRUPT_BATCH -> Errors.CORRUPT_MESSAGE;
            case NOT_AUTHORIZED -> Denial.errorOf(refused);
            case INVALID_RECORD -> Errors.INVALID_RECORD;
            case UNSUPPORTED_COMPRESSION -> Errors.UNSUPPORTED_COMPRESSION_TYPE;
            case UNSUPPORTED_VERSION -> Errors.UNSUPPORTED_FOR_MESSAGE_FORMAT;
            case RECORD_TOO_LARGE -> Errors.MESSAGE_TOO_LARGE;
            case PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            case OUT_OF_ORDER_SEQUENCE -> Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
            // Usually the producer's first batch was refused and its second arrived, so it must resend both. Only an
            // expired producer must start over, and some clients treat UNKNOWN_PRODUCER_ID as fatal.
            case UNKNOWN_PRODUCER ->
                refused.details().containsKey("forgotten")
                        ? Errors.UNKNOWN_PRODUCER_ID
                        : Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
            default -> Errors.UNKNOWN_SERVER_ERROR;
        };
    }

    /** Returns the error for a failed read or offset lookup. Consumers treat most other errors as fatal. */
    static Errors ofRead(Throwable failure) {
        if (!(causeOf(failure) instanceof LogException refused)) {
            return Errors.UNKNOWN_SERVER_ERROR;
        }
        return switch (refused.code()) {
            case NOT_LEADER, LEADER_NOT_READY, BROKER_NOT_AVAILABLE, OVERLOADED, NO_QUORUM, TIMEOUT ->
                Errors.NOT_LEADER_OR_FOLLOWER;
            case STORAGE_FAILURE, DISK_FULL, CORRUPT_BATCH -> Errors.KAFKA_STORAGE_ERROR;
            case UNKNOWN_TOPIC -> unknownTopic(refused);
            case UNKNOWN_PARTITION -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case NOT_AUTHORIZED -> Denial.errorOf(refused);
            case OFFSET_OUT_OF_RANGE -> Errors.OFFSET_OUT_OF_RANGE;
            default -> Errors.UNKNOWN_SERVER_ERROR;
        };
    }

    private static Errors unknownTopic(LogException refused) {
        return refused.details().containsKey("topic_id") ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }
}
