package io.flotilla.broker.kafka.data;

import io.flotilla.broker.kafka.Denial;
import io.flotilla.protocol.error.LogException;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.concurrent.CompletionException;

/**
 * What a failure is called towards Kafka's clients. It depends on the request: what makes a producer try again can be the end
 * of a consumer, and what both take for final must not be said of what passes.
 */
public final class DataErrors {
    private DataErrors() {}

    /** Futures wrap what went wrong. */
    public static Throwable causeOf(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }

    /** Of a partition that was to be appended to. */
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
            // Mostly the first batch of a producer was refused and its second one came through: it sends both again.
            // One that
            // was forgotten has to begin anew, and some take the first error for the end.
            case UNKNOWN_PRODUCER ->
                refused.details().containsKey("forgotten")
                        ? Errors.UNKNOWN_PRODUCER_ID
                        : Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
            default -> Errors.UNKNOWN_SERVER_ERROR;
        };
    }

    /** Of a partition that was to be read, or asked for its offsets. A consumer gives up after most other errors. */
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
