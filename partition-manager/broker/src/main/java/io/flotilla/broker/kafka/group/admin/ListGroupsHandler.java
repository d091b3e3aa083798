package io.flotilla.broker.kafka.group.admin;

import io.flotilla.broker.group.GroupView;
import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestAuthorizer;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.kafka.data.DataErrors;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.Resource;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsResponseData;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsResponseData.ListedGroup;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Handles ListGroups. Clients merge the responses of all brokers, so a broker that is not the coordinator returns no groups. */
public final class ListGroupsHandler implements Handler<ListGroupsRequestData> {
    private final GroupReader directory;

    public ListGroupsHandler(GroupReader directory) {
        this.directory = directory;
    }

    @Override
    public CompletableFuture<Response> handle(ListGroupsRequestData request, RequestContext context) {
        RequestAuthorizer authorizer = context.authorizer();
        boolean seesAll = authorizer.allowsWithoutAudit(Operation.DESCRIBE, Resource.CLUSTER);
        return directory
                .read((coordinator, groups) -> CompletableFuture.completedFuture(new ListGroupsResponseData()
                        .setGroups(coordinator.views().all(groups).stream()
                                .filter(group -> isWanted(group.status().state().kafkaName(), request.statesFilter()))
                                .filter(group -> isWanted(group.kind(), request.typesFilter()))
                                .filter(group -> seesAll
                                        || authorizer.allowsWithoutAudit(
                                                Operation.DESCRIBE, Resource.group(group.name())))
                                .map(ListGroupsHandler::toResponse)
                                .toList())))
                .exceptionally(failure -> new ListGroupsResponseData()
                        .setErrorCode(errorOf(failure).code()))
                .thenApply(Response::of);
    }

    /** @param filter empty if everything is wanted */
    private static boolean isWanted(String word, List<String> filter) {
        return filter.isEmpty() || filter.stream().map(String::trim).anyMatch(word::equalsIgnoreCase);
    }

    private static ListedGroup toResponse(GroupView group) {
        return new ListedGroup()
                .setGroupId(group.name())
                .setProtocolType(group.type())
                .setGroupState(group.status().state().kafkaName())
                .setGroupType(group.kind());
    }

    private static Errors errorOf(Throwable failure) {
        if (DataErrors.causeOf(failure) instanceof NotLeader elsewhere
                && elsewhere.leaderBrokerId().isPresent()) {
            return Errors.NONE;
        }
        Errors error = GroupAdminErrors.ofRead(failure);
        // ListGroups cannot redirect a client. Only COORDINATOR_NOT_AVAILABLE makes it retry on this broker.
        return error == Errors.NOT_COORDINATOR ? Errors.COORDINATOR_NOT_AVAILABLE : error;
    }
}
