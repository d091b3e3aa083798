package io.flotilla.broker.kafka.group;

import io.flotilla.broker.kafka.Denial;
import io.flotilla.protocol.error.LogException;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.concurrent.CompletionException;

/** Maps failures to Kafka errors for group members. Consumers treat most errors as fatal, so only a few are used. */
public final class GroupErrors {
    private GroupErrors() {}

    /** Unwraps a failure from a future. */
    public static Throwable causeOf(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }

    public static Errors of(Throwable failure) {
        if (!(causeOf(failure) instanceof LogException refused)) {
            return Errors.UNKNOWN_SERVER_ERROR;
        }
        return switch (refused.code()) {
            // Clients then look up the coordinator again.
            case NOT_LEADER, LEADER_NOT_READY, BROKER_NOT_AVAILABLE, NO_QUORUM, TIMEOUT, STORAGE_FAILURE, DISK_FULL ->
                Errors.NOT_COORDINATOR;
            // Clients then retry on the same broker.
            case OVERLOADED -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
            case UNKNOWN_TOPIC ->
                refused.details().containsKey("topic_id") ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case UNKNOWN_PARTITION -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            // Kafka has no other error for a commit by a non-member while the group has members.
            case UNKNOWN_MEMBER, GROUP_NOT_EMPTY -> Errors.UNKNOWN_MEMBER_ID;
            case FENCED_MEMBER_EPOCH -> Errors.ILLEGAL_GENERATION;
            case OFFSET_METADATA_TOO_LARGE -> Errors.OFFSET_METADATA_TOO_LARGE;
            case CONFLICT -> Errors.INVALID_COMMIT_OFFSET_SIZE; // the limit on offsets is reached
            case NOT_AUTHORIZED -> Denial.errorOf(refused);
            case GROUP_FULL -> Errors.GROUP_MAX_SIZE_REACHED;
            case INVALID_REQUEST -> Errors.INVALID_GROUP_ID;
            default -> Errors.UNKNOWN_SERVER_ERROR;
        };
    }
}
