package io.flotilla.metadata.core;

import io.flotilla.metadata.Limits;
import io.flotilla.metadata.MetadataCommand.AddPartitions;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome.Rejected;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Limits the number of partitions and adds partitions to a topic. The count cannot decrease: that would lose records
 * and remap the keys of the remaining partitions.
 */
final class PartitionCountRules {
    private PartitionCountRules() {}

    /**
     * Returns a rejection if the added partitions exceed the cluster's limit. Deleted topics count until they are
     * purged.
     */
    static Optional<Rejected> validateClusterLimit(MetadataImage image, int added) {
        int deleted = image.deletedPartitionCount();
        int present = image.partitionCount() + deleted;
        int limit = image.supports(Feature.MANY_PARTITIONS)
                ? Limits.LARGE_CLUSTER_PARTITIONS_MAX
                : Limits.CLUSTER_PARTITIONS_MAX;
        if (present + added <= limit) {
            return Optional.empty();
        }
        String ofDeleted = deleted == 0 ? "" : ", " + deleted + " of them of deleted topics not purged yet,";
        return Optional.of(new Rejected(
                ErrorCode.INVALID_PARTITION_COUNT,
                "the cluster has " + present + " partitions" + ofDeleted + " and allows at most " + limit + ", so "
                        + added + " more do not fit; ask for fewer or delete topics",
                Map.of(
                        "partition_count", Integer.toString(added),
                        "cluster_partition_count", Integer.toString(present))));
    }

    /** Idempotent: a retry after an unknown outcome returns the topic as the first command left it. */
    static Applied addPartitions(MetadataImage before, AddPartitions command) {
        Optional<Topic> topic = before.topic(command.topicName());
        if (topic.isEmpty()) {
            return Applied.rejected(before, DeletionRules.unknownTopic(before, command.topicName()));
        }
        int present = topic.get().partitions().size();
        int added = command.newTotalCount() - present;
        if (added == 0) {
            return Applied.accepted(before, new Result.PartitionsAdded(topic.get()));
        }
        Optional<Rejected> refusal = validateCount(command, present)
                .or(() -> validateClusterLimit(before, added))
                .or(() -> AssignmentRules.validate(
                        before,
                        command.assignments(),
                        present,
                        added,
                        topic.get().replicationFactor()));
        if (refusal.isPresent()) {
            return Applied.rejected(before, refusal.get());
        }
        return command.assignments().isEmpty()
                ? place(before, topic.get(), added)
                : grow(before, topic.get().withPinned(true), AssignmentRules.peersOf(before, command.assignments()));
    }

    private static Optional<Rejected> validateCount(AddPartitions command, int present) {
        int wanted = command.newTotalCount();
        if (wanted > present && wanted <= Limits.TOPIC_PARTITIONS_MAX) {
            return Optional.empty();
        }
        return Optional.of(new Rejected(
                ErrorCode.INVALID_PARTITION_COUNT,
                "topic '" + command.topicName() + "' has " + present + " partitions and can have more, up to "
                        + Limits.TOPIC_PARTITIONS_MAX + ", but not " + wanted
                        + (wanted < present ? ": partitions cannot be removed; create another topic" : ""),
                Map.of(
                        "topic", command.topicName(),
                        "partition_count", Integer.toString(wanted),
                        "present_partition_count", Integer.toString(present))));
    }

    private static Applied place(MetadataImage before, Topic topic, int added) {
        ReplicaPlacer replicaPlacer = ReplicaPlacer.in(before).growing(topic);
        int brokers = replicaPlacer.brokers();
        if (brokers < topic.replicationFactor()) {
            return Applied.rejected(
                    before,
                    new Rejected(
                            ErrorCode.INVALID_REPLICATION_FACTOR,
                            "replication factor " + topic.replicationFactor() + " of topic '" + topic.name()
                                    + "' does not fit the " + brokers + " brokers that can take replicas; "
                                    + ReplicaPlacer.remedyForTooFewBrokers(before),
                            Map.of(
                                    "replication_factor", Integer.toString(topic.replicationFactor()),
                                    "available_brokers", Integer.toString(brokers))));
        }
        long freeCapacity = replicaPlacer.freeCapacity();
        Optional<List<List<PeerId>>> placed = replicaPlacer.place(added, topic.replicationFactor());
        if (placed.isEmpty()) {
            return Applied.rejected(
                    before,
                    new Rejected(
                            ErrorCode.INVALID_PARTITION_COUNT,
                            added + " more partitions of topic '" + topic.name() + "' with " + topic.replicationFactor()
                                    + " replicas each do not fit: the brokers have capacity for " + freeCapacity
                                    + " more replicas; ask for fewer, add brokers, or raise their replicas.max, which by"
                                    + " default follows from their heap",
                            Map.of(
                                    "partition_count", Integer.toString(added),
                                    "replicas_room", Long.toString(freeCapacity))));
        }
        return grow(before, topic, placed.get());
    }

    private static Applied grow(MetadataImage before, Topic topic, List<List<PeerId>> placed) {
        List<PartitionAssignment> partitions = new ArrayList<>(topic.partitions());
        for (List<PeerId> replicas : placed) {
            partitions.add(ClaimRules.newPartition(before, partitions.size(), replicas));
        }
        Topic grown = topic.withPartitions(partitions);
        return Applied.accepted(before.with(List.of(grown)), new Result.PartitionsAdded(grown));
    }
}
