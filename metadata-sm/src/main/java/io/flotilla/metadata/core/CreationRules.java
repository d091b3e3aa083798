package io.flotilla.metadata.core;

import io.flotilla.metadata.LayeredConfig;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.SettingScope;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.core.setting.TieringRules;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Creates topics. Pure, like {@link Transition}. */
final class CreationRules {
    private CreationRules() {}

    /** Idempotent: a retry after an unknown outcome returns the topic that the first command created. */
    static Applied create(MetadataImage before, MetadataCommand.CreateTopic command) {
        Applied placed = place(before, command);
        return placed.outcome() instanceof Outcome.Accepted accepted
                        && accepted.result() instanceof Result.TopicCreated created
                ? TieringRules.validate(before, Map.of(), created.topic().effectiveConfig())
                        .map(refusal -> Applied.rejected(before, refusal))
                        .orElse(placed)
                : placed;
    }

    /** Like {@link #create}, but a tiered topic needs no object store of this cluster, since a restored one has its source. */
    static Applied place(MetadataImage before, MetadataCommand.CreateTopic command) {
        Optional<Topic> made =
                before.topic(command.id()).filter(topic -> topic.name().equals(command.name()));
        if (made.isPresent()) {
            return Applied.accepted(before, new Result.TopicCreated(made.get()));
        }
        Optional<Outcome.Rejected> refusal = TopicRules.validate(before, command);
        if (refusal.isPresent()) {
            return Applied.rejected(before, refusal.get());
        }
        boolean pinned = !command.assignments().isEmpty();
        Optional<List<List<PeerId>>> placed = pinned
                ? Optional.of(AssignmentRules.peersOf(before, command.assignments()))
                : ReplicaPlacer.in(before).place(command.partitionCount(), command.replicationFactor());
        if (placed.isEmpty()) {
            return Applied.rejected(
                    before,
                    insufficientCapacity(command, ReplicaPlacer.in(before).freeCapacity()));
        }
        List<List<PeerId>> replicas = placed.get();
        List<PartitionAssignment> partitions = IntStream.range(0, replicas.size())
                .mapToObj(partition -> ClaimRules.newPartition(before, partition, replicas.get(partition)))
                .toList();
        Topic topic = new Topic(
                        command.id(),
                        command.name(),
                        command.replicationFactor(),
                        LayeredConfig.of(command.config(), command.brokerKeys(), 0),
                        partitions,
                        pinned)
                .inheriting(before.settings().topicDefaults(SettingScope.CLUSTER));
        return Applied.accepted(before.with(List.of(topic)), new Result.TopicCreated(topic));
    }

    private static Outcome.Rejected insufficientCapacity(MetadataCommand.CreateTopic command, long freeCapacity) {
        return new Outcome.Rejected(
                ErrorCode.INVALID_PARTITION_COUNT,
                "topic '" + command.name() + "' of " + command.partitionCount() + " partitions with "
                        + command.replicationFactor() + " replicas each does not fit: the brokers have capacity for "
                        + freeCapacity
                        + " more replicas; ask for fewer, add brokers, or raise their replicas.max, which by default"
                        + " follows from their heap",
                Map.of(
                        "partition_count", Integer.toString(command.partitionCount()),
                        "replicas_room", Long.toString(freeCapacity)));
    }
}
