package io.flotilla.broker.kafka.group.consumer;

import io.flotilla.broker.group.subscription.TopicPattern;
import io.flotilla.broker.kafka.group.GroupErrors;
import io.flotilla.metadata.group.AssignorKind;
import io.flotilla.protocol.error.LogException;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The error response to a ConsumerGroupHeartbeat. Most errors stop the consumer with the message, so it names the remedy.
 *
 * @param error what the client acts on
 */
record HeartbeatError(Errors error, String message) {
    /** Member epochs with a special meaning. */
    static final int JOIN_EPOCH = 0;

    static final int LEAVE_EPOCH = -1;
    static final int STATIC_LEAVE_EPOCH = -2;

    /** From this version on members choose their ids themselves. */
    static final short OWN_IDS = 1;

    /** The error detail that distinguishes a replaced static member from one that cannot replace another. */
    static final String REPLACED = "replaced_member_id";

    /** Validates a request, regardless of the group's state. */
    static Optional<HeartbeatError> of(ConsumerGroupHeartbeatRequestData request, short version) {
        @Nullable String instanceId = request.instanceId();
        @Nullable String assignor = request.serverAssignor();
        if (request.groupId().isBlank()) {
            return invalid("the group id is empty; set group.id");
        }
        if (request.memberEpoch() < STATIC_LEAVE_EPOCH) {
            return invalid("there is no member epoch " + request.memberEpoch());
        }
        boolean needsId =
                request.memberEpoch() > JOIN_EPOCH || request.memberEpoch() == LEAVE_EPOCH || version >= OWN_IDS;
        if (needsId && request.memberId().isBlank()) {
            return invalid("the member id is empty; the member has to choose one and keep it");
        }
        if (instanceId != null && instanceId.isBlank()) {
            return invalid("the instance id is empty; correct group.instance.id");
        }
        if (instanceId == null && request.memberEpoch() == STATIC_LEAVE_EPOCH) {
            return invalid("only a member with an instance id can leave temporarily");
        }
        if (request.memberEpoch() == JOIN_EPOCH) {
            if (request.rebalanceTimeoutMs() == Heartbeat.AS_BEFORE) {
                return invalid("a joining member must specify its rebalance timeout");
            }
            if (request.topicPartitions() == null || !request.topicPartitions().isEmpty()) {
                return invalid("a joining member must send an empty list of owned partitions");
            }
            if (request.subscribedTopicNames() == null && request.subscribedTopicRegex() == null) {
                return invalid("a joining member must specify its subscription");
            }
        }
        if (assignor != null && AssignorKind.named(assignor).isEmpty()) {
            return Optional.of(new HeartbeatError(
                    Errors.UNSUPPORTED_ASSIGNOR,
                    "there is no assignor '" + assignor + "'; set group.remote.assignor to uniform or range"));
        }
        return Optional.empty();
    }

    private static Optional<HeartbeatError> invalid(String message) {
        return Optional.of(new HeartbeatError(Errors.INVALID_REQUEST, message));
    }

    static HeartbeatError of(Throwable failure) {
        Throwable cause = GroupErrors.causeOf(failure);
        return new HeartbeatError(
                cause instanceof LogException refused ? errorOf(refused) : Errors.UNKNOWN_SERVER_ERROR,
                String.valueOf(cause.getMessage()));
    }

    private static Errors errorOf(LogException refused) {
        return switch (refused.code()) {
            case FENCED_MEMBER_EPOCH -> Errors.FENCED_MEMBER_EPOCH;
            case INSTANCE_IN_USE ->
                refused.details().containsKey(REPLACED) ? Errors.FENCED_INSTANCE_ID : Errors.UNRELEASED_INSTANCE_ID;
            case GROUP_NOT_EMPTY -> Errors.GROUP_ID_NOT_FOUND; // it is a classic group
            case CONFLICT -> Errors.GROUP_MAX_SIZE_REACHED; // the limit on groups or members is reached
            case INVALID_REQUEST ->
                refused.details().containsKey(TopicPattern.REFUSED)
                        ? Errors.INVALID_REGULAR_EXPRESSION
                        : Errors.INVALID_REQUEST;
            default -> GroupErrors.of(refused);
        };
    }
}
