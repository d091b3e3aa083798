package io.flotilla.broker.kafka.group.classic;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.thirdparty.kafka.common.message.HeartbeatRequestData;
import io.flotilla.thirdparty.kafka.common.message.HeartbeatResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.concurrent.CompletableFuture;

/** Handles Heartbeat of the classic protocol. The response tells a member when to rejoin. */
public final class HeartbeatHandler implements Handler<HeartbeatRequestData> {
    private final ClassicGroups groups;

    public HeartbeatHandler(ClassicGroups groups) {
        this.groups = groups;
    }

    @Override
    public CompletableFuture<Response> handle(HeartbeatRequestData request, RequestContext context) {
        MemberIdentifier member =
                MemberIdentifier.of(request.memberId(), request.groupInstanceId(), request.generationId());
        return DelayedResponse.of(
                groups.heartbeat(request.groupId(), member),
                HeartbeatHandler::toResponse,
                HeartbeatHandler::toResponse);
    }

    private static HeartbeatResponseData toResponse(Errors error) {
        return new HeartbeatResponseData().setErrorCode(error.code());
    }
}
