package io.flotilla.broker.kafka.group.offsets;

import io.flotilla.broker.group.CoordinatorLookup;
import io.flotilla.broker.group.GroupCoordinator;
import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestAuthorizer;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.kafka.data.RequestedPartition;
import io.flotilla.broker.kafka.group.GroupErrors;
import io.flotilla.broker.kafka.group.classic.ClassicGroups;
import io.flotilla.broker.kafka.group.classic.MemberIdentifier;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.group.CommittedOffset;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupLimits;
import io.flotilla.metadata.group.GroupResult.CommitResult;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitResponseData;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Handles OffsetCommit, from group members and from consumers that assign partitions manually. */
public final class OffsetCommitHandler implements Handler<OffsetCommitRequestData> {
    /** From this version on clients understand member epochs as well as generations. */
    private static final short EPOCHS = 9;

    private final CoordinatorLookup groups;
    private final ClassicGroups members;

    public OffsetCommitHandler(CoordinatorLookup groups, ClassicGroups members) {
        this.groups = groups;
        this.members = members;
    }

    /** An offset to commit, with its entry in the response. */
    private record PendingOffset(
            OffsetCommitRequestTopic topic,
            OffsetCommitRequestPartition partition,
            OffsetCommitResponsePartition result) {

        void refuse(Errors error) {
            result.setErrorCode(error.code());
        }

        /** @throws LogException if the partition does not exist or may not be read, or if the offset is invalid */
        GroupCommand.Position position(MetadataImage image, RequestAuthorizer authorizer) {
            PartitionName name =
                    RequestedPartition.of(image, topic.name(), topic.topicId(), partition.partitionIndex());
            authorizer.requireOnTopic(Operation.READ, name.topic(), topic.topicId());
            if (partition.committedOffset() < 0) {
                throw new Refused(ErrorCode.INVALID_REQUEST, "offset " + partition.committedOffset() + " is negative");
            }
            @Nullable String metadata = partition.committedMetadata();
            return new GroupCommand.Position(
                    name.idIn(image),
                    partition.committedOffset(),
                    Math.max(CommittedOffset.UNKNOWN_EPOCH, partition.committedLeaderEpoch()),
                    metadata == null ? "" : metadata);
        }
    }

    @Override
    public CompletableFuture<Response> handle(OffsetCommitRequestData request, RequestContext context) {
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        List<PendingOffset> all = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            OffsetCommitResponseTopic topicResponse =
                    new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            response.topics().add(topicResponse);
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                OffsetCommitResponsePartition result =
                        new OffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
                topicResponse.partitions().add(result);
                all.add(new PendingOffset(topic, partition, result));
            }
        }
        return refusalOf(request)
                .thenCompose(refusal -> {
                    if (refusal != Errors.NONE) {
                        all.forEach(pendingOffset -> pendingOffset.refuse(refusal));
                        return CompletableFuture.completedFuture(null);
                    }
                    return groups.call(coordinator -> commit(coordinator, request, context, all));
                })
                .handle((done, failure) -> {
                    if (failure != null) { // some may be committed, but a retry is harmless
                        all.forEach(pendingOffset -> pendingOffset.refuse(GroupErrors.of(failure)));
                    }
                    return Response.of(response);
                });
    }

    /** Validates a classic member's generation. Non-members may commit while the group is empty, which the commit checks. */
    private CompletableFuture<Errors> refusalOf(OffsetCommitRequestData request) {
        return committer(request).isEmpty()
                ? CompletableFuture.completedFuture(Errors.NONE)
                : groups.call(coordinator -> isServerAssigned(coordinator, request.groupId())
                        ? CompletableFuture.completedFuture(Errors.NONE) // checked when applied
                        : members.validateCommit(
                                request.groupId(),
                                MemberIdentifier.of(
                                        request.memberId(),
                                        request.groupInstanceId(),
                                        request.generationIdOrMemberEpoch())));
    }

    private static boolean isServerAssigned(GroupCoordinator coordinator, String group) {
        return coordinator
                .groups()
                .group(group)
                .filter(entry -> entry.hasMembers() && entry.classic().isEmpty())
                .isPresent();
    }

    private static CompletableFuture<Void> commit(
            GroupCoordinator coordinator,
            OffsetCommitRequestData request,
            RequestContext context,
            List<PendingOffset> all) {
        MetadataImage image = coordinator.image();
        Errors outdated = context.version() >= EPOCHS && isServerAssigned(coordinator, request.groupId())
                ? Errors.STALE_MEMBER_EPOCH
                : Errors.ILLEGAL_GENERATION;
        List<PendingOffset> sent = new ArrayList<>();
        List<GroupCommand.Position> positions = new ArrayList<>();
        for (PendingOffset pendingOffset : all) {
            try {
                positions.add(pendingOffset.position(image, context.authorizer()));
                sent.add(pendingOffset);
            } catch (LogException refused) {
                pendingOffset.refuse(GroupErrors.of(refused));
            }
        }
        List<CompletableFuture<Void>> commits = new ArrayList<>();
        for (int from = 0; from < sent.size(); from += GroupLimits.COMMIT_PARTITIONS_MAX) {
            int to = Math.min(sent.size(), from + GroupLimits.COMMIT_PARTITIONS_MAX);
            List<PendingOffset> part = sent.subList(from, to);
            commits.add(coordinator
                    .commit(new GroupCommand.Commit(request.groupId(), committer(request), positions.subList(from, to)))
                    .thenAccept(response -> take(response, part, outdated)));
        }
        return CompletableFuture.allOf(commits.toArray(CompletableFuture[]::new));
    }

    private static Optional<GroupCommand.Committer> committer(OffsetCommitRequestData request) {
        return request.generationIdOrMemberEpoch() < 0
                ? Optional.empty()
                : Optional.of(new GroupCommand.Committer(request.memberId(), request.generationIdOrMemberEpoch()));
    }

    private static void take(CommitResult response, List<PendingOffset> sent, Errors outdated) {
        response.refusal().ifPresent(code -> {
            Errors error = GroupErrors.of(new Refused(code, "the commit was refused"));
            sent.forEach(pendingOffset -> pendingOffset.refuse(error));
        });
        response.fenced().forEach(index -> sent.get(index).refuse(outdated));
    }
}
