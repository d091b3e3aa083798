package io.flotilla.broker.grpc.group;

import io.flotilla.broker.group.CoordinatorLookup;
import io.flotilla.broker.group.GroupCoordinator;
import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.group.CommittedOffset;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.Groups;
import io.flotilla.protocol.v1.CommitOffsetsRequest;
import io.flotilla.protocol.v1.CopyGroupOffsetsRequest;
import io.flotilla.protocol.v1.OffsetToCommit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Commits the offsets that a mirror copies from a group of its source. Such an offset is marked, and only a marked one is replaced,
 * so that a group that has moved to this cluster is never set back, even while it has no members. A final offset is only raised,
 * because a running mirror may still write what it had read before the group's last commit.
 */
public final class OffsetCopier {
    private final CoordinatorLookup groups;
    private final ErrorResponses errors;

    public OffsetCopier(CoordinatorLookup groups, ErrorResponses errors) {
        this.groups = groups;
        this.errors = errors;
    }

    /** Returns the number of partitions that keep their offset. */
    public CompletableFuture<Integer> copy(CopyGroupOffsetsRequest request) {
        GroupCoordinator coordinator = groups.coordinator();
        GroupRequests.requireCount(
                request.getOffsetsCount(),
                request.getOffsetsList().stream()
                        .map(OffsetToCommit::getPartition)
                        .distinct()
                        .count());
        return coordinator.read().thenCompose(stored -> copy(coordinator, stored, request));
    }

    private CompletableFuture<Integer> copy(
            GroupCoordinator coordinator, Groups stored, CopyGroupOffsetsRequest request) {
        String group = request.getGroup();
        GroupRequests.requireNoJoiningMembers(coordinator, group);
        MetadataImage image = coordinator.image();
        Optional<GroupEntry> entry = stored.group(group);
        List<GroupCommand.Position> positions = new ArrayList<>();
        int mark = request.getOverwrite() ? CommittedOffset.MOVED : CommittedOffset.COPIED;
        int kept = 0;
        for (OffsetToCommit wanted : request.getOffsetsList()) {
            if (image.topic(wanted.getPartition().getTopic())
                    .flatMap(Topic::mirrorSource)
                    .isEmpty()) {
                continue;
            }
            GroupCommand.Position position = GroupRequests.position(image, wanted);
            Optional<CommittedOffset> present =
                    entry.map(known -> known.offsets().get(position.partition()));
            if (request.getOverwrite()
                    || present.map(known -> replaces(position.offset(), known)).orElse(true)) {
                positions.add(
                        new GroupCommand.Position(position.partition(), position.offset(), mark, position.metadata()));
            } else {
                kept++;
            }
        }
        if (positions.isEmpty()) {
            return CompletableFuture.completedFuture(kept);
        }
        int keptCount = kept;
        CommitResults results = new CommitResults(
                CommitOffsetsRequest.newBuilder().setGroup(group).build(), errors);
        return coordinator
                .offsets()
                .commit(new GroupCommand.Commit(group, Optional.empty(), positions))
                .thenApply(results::response)
                .thenApply(committed -> keptCount);
    }

    private static boolean replaces(long copied, CommittedOffset present) {
        return present.leaderEpoch() == CommittedOffset.MOVED ? copied > present.offset() : present.isCopied();
    }
}
