package io.flotilla.broker.kafka.group.admin;

import io.flotilla.broker.group.GroupCoordinator;
import io.flotilla.broker.kafka.Denial;
import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestAuthorizer;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.Resource;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.Groups;
import io.flotilla.protocol.error.LogException;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteResponseData;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Handles OffsetDelete: deletes the offsets of topics to which no member subscribes. */
public final class OffsetDeleteHandler implements Handler<OffsetDeleteRequestData> {
    private final GroupReader directory;

    public OffsetDeleteHandler(GroupReader directory) {
        this.directory = directory;
    }

    @Override
    public CompletableFuture<Response> handle(OffsetDeleteRequestData request, RequestContext context) {
        return directory
                .read((coordinator, groups) -> delete(coordinator, groups, request, context.authorizer()))
                .exceptionally(failure -> new OffsetDeleteResponseData()
                        .setErrorCode(GroupAdminErrors.ofChange(failure).code()))
                .thenApply(Response::of);
    }

    private static CompletableFuture<OffsetDeleteResponseData> delete(
            GroupCoordinator coordinator,
            Groups groups,
            OffsetDeleteRequestData request,
            RequestAuthorizer authorizer) {
        Set<String> read = groups.group(request.groupId())
                .map(OffsetDeleteHandler::topicsOf)
                .orElse(Set.of());
        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        List<PartitionId> partitions = new ArrayList<>();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            OffsetDeleteResponseTopic topicResponse = new OffsetDeleteResponseTopic().setName(topic.name());
            response.topics().add(topicResponse);
            Optional<Denial> denial = authorizer.denial(Operation.READ, Resource.topic(topic.name()));
            topic.partitions().forEach(partition -> {
                PartitionName name = new PartitionName(topic.name(), partition.partitionIndex());
                Errors error = denial.map(Denial::error)
                        .orElseGet(() -> read.contains(topic.name())
                                ? Errors.GROUP_SUBSCRIBED_TO_TOPIC
                                : add(name, coordinator.image(), partitions));
                topicResponse
                        .partitions()
                        .add(new OffsetDeleteResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code()));
            });
        }
        return coordinator
                .change(request.groupId(), new GroupCommand.DeleteOffsets(request.groupId(), partitions))
                .thenApply(done -> response);
    }

    private static Set<String> topicsOf(GroupEntry entry) {
        return entry.group().members().values().stream()
                .flatMap(member -> member.topics().stream())
                .collect(Collectors.toSet());
    }

    private static Errors add(PartitionName name, MetadataImage image, List<PartitionId> partitions) {
        try {
            partitions.add(name.idIn(image));
            return Errors.NONE;
        } catch (LogException unknown) {
            return GroupAdminErrors.ofChange(unknown);
        }
    }
}
