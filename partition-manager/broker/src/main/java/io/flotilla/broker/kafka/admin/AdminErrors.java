package io.flotilla.broker.kafka.admin;

import io.flotilla.broker.kafka.Denial;
import io.flotilla.broker.kafka.data.DataErrors;
import io.flotilla.metadata.core.AssignmentRules;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.Map;

/** Maps the failure of an administrative change to a Kafka error. */
final class AdminErrors {
    private static final String KAFKA_ERROR = "admin_error";

    private AdminErrors() {}

    /** Returns a failure for which Flotilla has no error code of its own. */
    static Refused refusal(Errors error, String message) {
        return new Refused(ErrorCode.INVALID_REQUEST, message, Map.of(KAFKA_ERROR, error.name()));
    }

    /** Scripts look for the words of Kafka's message. */
    static Refused alreadyExists(String topic) {
        return refusal(Errors.TOPIC_ALREADY_EXISTS, "Topic '" + topic + "' already exists.");
    }

    static Errors of(Throwable failure) {
        if (!(DataErrors.causeOf(failure) instanceof LogException refused)) {
            return Errors.UNKNOWN_SERVER_ERROR;
        }
        if (refused.details().containsKey(KAFKA_ERROR)) {
            return Errors.valueOf(refused.details().get(KAFKA_ERROR));
        }
        if (refused.details().containsKey(AssignmentRules.DETAIL)) {
            return Errors.INVALID_REPLICA_ASSIGNMENT;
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
