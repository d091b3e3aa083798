package io.flotilla.broker.kafka.group.admin;

import io.flotilla.broker.kafka.Denial;
import io.flotilla.broker.kafka.data.DataErrors;
import io.flotilla.protocol.error.LogException;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;

/** Maps failures of group administration to Kafka errors. */
final class GroupAdminErrors {
    private GroupAdminErrors() {}

    /** Returns the error for a read, which clients can always retry. */
    static Errors ofRead(Throwable failure) {
        Errors error = ofChange(failure);
        return error == Errors.REQUEST_TIMED_OUT ? Errors.NOT_COORDINATOR : error;
    }

    /**
     * Returns the error for a change. One that may have been applied is not retried, since the retry would find nothing to
     * delete.
     */
    static Errors ofChange(Throwable failure) {
        if (!(DataErrors.causeOf(failure) instanceof LogException refused)) {
            return Errors.UNKNOWN_SERVER_ERROR;
        }
        return switch (refused.code()) {
            // Clients then look up the coordinator again.
            case NOT_LEADER, BROKER_NOT_AVAILABLE -> Errors.NOT_COORDINATOR;
            // Clients then retry on the same broker.
            case LEADER_NOT_READY, OVERLOADED -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
            case NOT_AUTHORIZED -> Denial.errorOf(refused);
            case UNKNOWN_GROUP -> Errors.GROUP_ID_NOT_FOUND;
            case GROUP_NOT_EMPTY -> Errors.NON_EMPTY_GROUP;
            case UNKNOWN_TOPIC, UNKNOWN_PARTITION -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            default -> refused.code().retriable() ? Errors.REQUEST_TIMED_OUT : Errors.UNKNOWN_SERVER_ERROR;
        };
    }
}
