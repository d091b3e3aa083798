package io.flotilla.broker.kafka.group.classic;

import io.flotilla.broker.config.coordinator.GroupSettings;
import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupResponseData;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Handles JoinGroup, the first phase of a classic rebalance. */
public final class JoinGroupHandler implements Handler<JoinGroupRequestData> {
    /** From this version on a new member first gets its id with MEMBER_ID_REQUIRED (KIP-394). */
    private static final short ID_FIRST = 4;

    /** From this version on an error response has no protocol name, instead of an empty one (KIP-559). */
    private static final short NULLABLE_PROTOCOL = 7;

    /** From this version on a leader can be told to skip the assignment (KIP-814). */
    private static final short CAN_SKIP = 9;

    private final ClassicGroups groups;
    private final GroupSettings settings;

    public JoinGroupHandler(ClassicGroups groups, GroupSettings settings) {
        this.groups = groups;
        this.settings = settings;
    }

    @Override
    public CompletableFuture<Response> handle(JoinGroupRequestData request, RequestContext context) {
        short version = context.version();
        CompletableFuture<JoinResult> result = request.groupId().isEmpty() || acceptsSession(request.sessionTimeoutMs())
                ? groups.join(request.groupId(), joinRequest(request, context))
                : CompletableFuture.completedFuture(
                        JoinResult.refused(Errors.INVALID_SESSION_TIMEOUT, request.memberId()));
        return DelayedResponse.of(
                result,
                joined -> toResponse(joined, version),
                error -> toResponse(JoinResult.refused(error, request.memberId()), version));
    }

    /** A limit that the operator has not set is applied to the timeout instead. */
    private boolean acceptsSession(int timeoutMillis) {
        return !(settings.kafka().rejectsShortSessions()
                        && timeoutMillis < settings.sessionTimeoutMin().toMillis())
                && !(settings.kafka().rejectsLongSessions()
                        && timeoutMillis > settings.sessionTimeoutMax().toMillis());
    }

    private JoinRequest joinRequest(JoinGroupRequestData request, RequestContext context) {
        Map<String, OpaqueBytes> protocols = new LinkedHashMap<>();
        request.protocols()
                .forEach(protocol -> protocols.putIfAbsent(protocol.name(), new OpaqueBytes(protocol.metadata())));
        int rebalanceMillis =
                request.rebalanceTimeoutMs() > 0 ? request.rebalanceTimeoutMs() : request.sessionTimeoutMs();
        Optional<String> instanceId = Optional.ofNullable(request.groupInstanceId());
        return new JoinRequest(
                request.memberId(),
                instanceId,
                context.memberClientId(),
                context.host(),
                millis(settings.sessionTimeout(Duration.ofMillis(Math.max(1, request.sessionTimeoutMs())))),
                millis(settings.revocationTimeout(Duration.ofMillis(Math.max(1, rebalanceMillis)))),
                request.protocolType(),
                protocols,
                context.version() >= ID_FIRST && instanceId.isEmpty(),
                context.version() >= CAN_SKIP);
    }

    private static int millis(Duration duration) {
        return Math.toIntExact(duration.toMillis());
    }

    private static JoinGroupResponseData toResponse(JoinResult response, short version) {
        return new JoinGroupResponseData()
                .setErrorCode(response.error().code())
                .setMemberId(response.memberId())
                .setGenerationId(response.generation())
                .setProtocolType(response.type().isEmpty() ? null : response.type())
                .setProtocolName(
                        response.protocol().isEmpty() && version >= NULLABLE_PROTOCOL ? null : response.protocol())
                .setLeader(response.leader())
                .setSkipAssignment(response.skipAssignment())
                .setMembers(response.members().stream()
                        .map(member -> new JoinGroupResponseMember()
                                .setMemberId(member.memberId())
                                .setGroupInstanceId(member.instanceId().orElse(null))
                                .setMetadata(member.subscription().array()))
                        .toList());
    }
}
