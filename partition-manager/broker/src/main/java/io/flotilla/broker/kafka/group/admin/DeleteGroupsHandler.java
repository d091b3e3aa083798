package io.flotilla.broker.kafka.group.admin;

import io.flotilla.broker.group.GroupCoordinator;
import io.flotilla.broker.group.GroupView;
import io.flotilla.broker.kafka.Denial;
import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.Resource;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.Groups;
import io.flotilla.thirdparty.kafka.common.message.DeleteGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteGroupsResponseData;
import io.flotilla.thirdparty.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Handles DeleteGroups: deletes empty groups and their offsets. */
public final class DeleteGroupsHandler implements Handler<DeleteGroupsRequestData> {
    private final GroupReader directory;

    public DeleteGroupsHandler(GroupReader directory) {
        this.directory = directory;
    }

    @Override
    public CompletableFuture<Response> handle(DeleteGroupsRequestData request, RequestContext context) {
        DeleteGroupsResponseData response = new DeleteGroupsResponseData();
        List<CompletableFuture<?>> deletions = new ArrayList<>();
        for (String name : request.groupsNames().stream().distinct().toList()) {
            DeletableGroupResult result = new DeletableGroupResult().setGroupId(name);
            response.results().add(result);
            Optional<Denial> denial = context.authorizer().denial(Operation.DELETE, Resource.group(name));
            if (denial.isPresent()) {
                result.setErrorCode(denial.get().code());
                continue;
            }
            deletions.add(directory
                    .read((coordinator, groups) -> delete(coordinator, groups, name))
                    .exceptionally(GroupAdminErrors::ofChange)
                    .thenAccept(error -> result.setErrorCode(error.code())));
        }
        return CompletableFuture.allOf(deletions.toArray(CompletableFuture[]::new))
                .thenApply(done -> Response.of(response));
    }

    private static CompletableFuture<Errors> delete(GroupCoordinator coordinator, Groups groups, String name) {
        boolean inUse = coordinator
                .views()
                .find(groups, name)
                .filter(GroupView::hasMembers) // new members may not be stored yet
                .isPresent();
        return inUse
                ? CompletableFuture.completedFuture(Errors.NON_EMPTY_GROUP)
                : coordinator.change(name, new GroupCommand.DeleteGroup(name)).thenApply(done -> Errors.NONE);
    }
}
