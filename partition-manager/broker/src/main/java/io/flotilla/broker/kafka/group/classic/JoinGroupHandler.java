package io.flotilla.broker.kafka.group.classic;

import io.flotilla.broker.group.GroupSettings;
import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupResponseData;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Handles JoinGroup, the first phase of a classic rebalance. */
public final class JoinGroupHandler implements Handler<JoinGroupRequestData> {
    /** From this version on a new member first gets its id with MEMBER_ID_REQUIRED (KIP-394). */
    private static final short ID_FIRST = 4;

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
        return DelayedResponse.of(
                groups.join(request.groupId(), joinRequest(request, context)),
                JoinGroupHandler::toResponse,
                error -> toResponse(JoinResult.refused(error, request.memberId())));
    }

    private JoinRequest joinRequest(JoinGroupRequestData request, RequestContext context) {
        Map<String, OpaqueBytes> protocols = new LinkedHashMap<>();
        request.protocols().forEach(protocol -> protocols.put(protocol.name(), new OpaqueBytes(protocol.metadata())));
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

    private static JoinGroupResponseData toResponse(JoinResult response) {
        return new JoinGroupResponseData()
                .setErrorCode(response.error().code())
                .setMemberId(response.memberId())
                .setGenerationId(response.generation())
                .setProtocolType(response.type())
                .setProtocolName(response.protocol())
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
