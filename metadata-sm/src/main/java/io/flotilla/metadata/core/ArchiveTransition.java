package io.flotilla.metadata.core;

import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.archive.ArchiveCommand;
import io.flotilla.metadata.archive.ArchiveRules;
import io.flotilla.metadata.archive.ArchiveState;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Applies the commands of the backup and of restores, and connects their rules to the image. Pure, like {@link Transition}. */
final class ArchiveTransition {
    /** More than the source can have allocated after the point. Its producers may still be running. */
    private static final long PRODUCER_IDS_SKIPPED = 1_000_000_000_000L;

    private ArchiveTransition() {}

    static Applied apply(MetadataImage before, ArchiveCommand command) {
        if (!before.supports(Feature.ARCHIVE)) {
            return Applied.rejected(before, Rejections.needs(Feature.ARCHIVE, "a backup or a restore", before));
        }
        try {
            ArchiveState next = command.match(new ArchiveRules(before.archive()));
            MetadataImage after = next.equals(before.archive()) ? before : before.with(next);
            if (command instanceof ArchiveCommand.BeginRestore restore
                    && before.archive().origin().isEmpty()) {
                requireNoTopics(before);
                long producerId = Math.max(before.nextProducerId(), restore.nextProducerId() + PRODUCER_IDS_SKIPPED);
                after = after.withNextProducerId(producerId).asVersionAfter(before);
            }
            return Applied.accepted(after, new Result.ArchiveChanged());
        } catch (Refused refused) {
            return rejected(before, refused);
        }
    }

    private static void requireNoTopics(MetadataImage image) {
        Optional<Topic> any = image.keptTopics().findFirst();
        if (any.isPresent()) {
            throw new Refused(
                    ErrorCode.CONFLICT,
                    "only a cluster without topics can be restored, and this one has '"
                            + any.get().name()
                            + "'; start a new cluster, and keep its clients away until the restore has ended");
        }
    }

    /** Idempotent. Each partition starts on its preferred leader alone, and then moves to all its replicas. */
    static Applied restore(MetadataImage before, MetadataCommand.RestoreTopic command) {
        Applied placed = CreationRules.place(before, command.topic());
        if (placed.image().version() == before.version()) {
            return placed;
        }
        try {
            ArchiveState next =
                    new ArchiveRules(before.archive()).restoring(command.topic().id(), command.source());
            Topic created = placed.outcome().resultAs(Result.TopicCreated.class).topic();
            Topic topic = created.withPartitions(created.partitions().stream()
                    .map(partition -> restored(partition, command))
                    .toList());
            MetadataImage after = before.with(List.of(topic)).with(next).asVersionAfter(before);
            return Applied.accepted(after, new Result.TopicCreated(topic));
        } catch (Refused refused) {
            return rejected(before, refused);
        }
    }

    private static PartitionAssignment restored(PartitionAssignment placed, MetadataCommand.RestoreTopic command) {
        List<PeerId> first = List.of(placed.preferredLeader());
        return new PartitionAssignment(
                placed.partition(),
                first,
                placed.replicas().size() > 1 ? placed.replicas() : List.of(),
                first,
                true,
                command.leaderEpoch(),
                Optional.empty(),
                command.incarnation(),
                Optional.of(placed.preferredLeader()),
                List.of());
    }

    private static Applied rejected(MetadataImage before, Refused refused) {
        return Applied.rejected(
                before, new Outcome.Rejected(refused.code(), String.valueOf(refused.getMessage()), Map.of()));
    }
}
