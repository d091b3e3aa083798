package io.flotilla.broker.kafka.group.classic;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.thirdparty.kafka.common.message.SyncGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.SyncGroupResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Handles SyncGroup, the second phase of a classic rebalance: the leader sends the assignment and each member gets its part. */
public final class SyncGroupHandler implements Handler<SyncGroupRequestData> {
    private final ClassicGroups groups;

    public SyncGroupHandler(ClassicGroups groups) {
        this.groups = groups;
    }

    @Override
    public CompletableFuture<Response> handle(SyncGroupRequestData request, RequestContext context) {
        Map<String, OpaqueBytes> assignments = new HashMap<>();
        request.assignments()
                .forEach(
                        assignment -> assignments.put(assignment.memberId(), new OpaqueBytes(assignment.assignment())));
        return DelayedResponse.of(
                groups.sync(
                        request.groupId(),
                        MemberIdentifier.of(request.memberId(), request.groupInstanceId(), request.generationId()),
                        request.protocolType(),
                        request.protocolName(),
                        assignments),
                SyncGroupHandler::toResponse,
                error -> toResponse(SyncResult.refused(error)));
    }

    private static SyncGroupResponseData toResponse(SyncResult response) {
        boolean failed = response.error() != Errors.NONE;
        return new SyncGroupResponseData()
                .setErrorCode(response.error().code())
                .setProtocolType(failed ? null : response.type())
                .setProtocolName(failed ? null : response.protocol())
                .setAssignment(response.assignment().array());
    }
}
