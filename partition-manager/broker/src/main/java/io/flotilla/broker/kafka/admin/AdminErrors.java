package io.flotilla.broker.kafka.admin;

import io.flotilla.broker.kafka.Denial;
import io.flotilla.broker.kafka.data.DataErrors;
import io.flotilla.protocol.error.LogException;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;

/** Maps the failure of an administrative change to a Kafka error. */
final class AdminErrors {
    private AdminErrors() {}

    static Errors of(Throwable failure) {
        if (!(DataErrors.causeOf(failure) instanceof LogException refused)) {
            return Errors.UNKNOWN_SERVER_ERROR;
        }
        return switch (refused.code()) {
            case TOPIC_ALREADY_EXISTS -> Errors.TOPIC_ALREADY_EXISTS;
            case UNKNOWN_TOPIC ->
                refused.details().containsKey("topic_id") ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case UNKNOWN_PARTITION -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case INVALID_TOPIC_NAME -> Errors.INVALID_TOPIC_EXCEPTION;
            case INVALID_PARTITION_COUNT -> Errors.INVALID_PARTITIONS;
            case INVALID_REPLICATION_FACTOR -> Errors.INVALID_REPLICATION_FACTOR;
            case NOT_AUTHORIZED -> Denial.errorOf(refused);
            case INVALID_CONFIG -> Errors.INVALID_CONFIG;
            case INVALID_REQUEST, CONFLICT -> Errors.INVALID_REQUEST;
            // The change may still have been applied, and clients do not retry after this error.
            default -> refused.code().retriable() ? Errors.REQUEST_TIMED_OUT : Errors.UNKNOWN_SERVER_ERROR;
        };
    }

    /** Returns the message for the client's user. */
    static String messageOf(Throwable failure) {
        return String.valueOf(DataErrors.causeOf(failure).getMessage());
    }
}
