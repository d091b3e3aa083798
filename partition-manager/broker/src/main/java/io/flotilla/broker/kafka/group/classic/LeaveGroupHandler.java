package io.flotilla.broker.kafka.group.classic;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupResponseData;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Handles LeaveGroup. */
public final class LeaveGroupHandler implements Handler<LeaveGroupRequestData> {
    /** From this version on a request names many members. */
    private static final short MANY = 3;

    private final ClassicGroups groups;

    public LeaveGroupHandler(ClassicGroups groups) {
        this.groups = groups;
    }

    @Override
    public CompletableFuture<Response> handle(LeaveGroupRequestData request, RequestContext context) {
        if (context.version() < MANY) {
            return DelayedResponse.of(
                    groups.leave(request.groupId(), request.memberId(), Optional.empty()),
                    LeaveGroupHandler::toResponse,
                    LeaveGroupHandler::toResponse);
        }
        List<MemberResponse> members = new ArrayList<>();
        List<CompletableFuture<Errors>> going = new ArrayList<>();
        for (MemberIdentity member : request.members()) {
            MemberResponse reported =
                    new MemberResponse().setMemberId(member.memberId()).setGroupInstanceId(member.groupInstanceId());
            members.add(reported);
            going.add(groups.leave(request.groupId(), member.memberId(), Optional.ofNullable(member.groupInstanceId()))
                    .whenComplete(
                            (error, failure) -> reported.setErrorCode((failure == null ? error : Errors.NONE).code())));
        }
        return DelayedResponse.of(
                CompletableFuture.allOf(going.toArray(CompletableFuture[]::new)),
                done -> new LeaveGroupResponseData().setMembers(members),
                LeaveGroupHandler::toResponse);
    }

    private static LeaveGroupResponseData toResponse(Errors error) {
        return new LeaveGroupResponseData().setErrorCode(error.code());
    }
}
