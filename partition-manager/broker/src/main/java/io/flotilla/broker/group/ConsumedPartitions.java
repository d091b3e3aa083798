package io.flotilla.broker.group;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Determines which partitions a group consumes, whether or not it has committed offsets for them. */
final class ConsumedPartitions {
    private ConsumedPartitions() {}

    /**
     * Returns the partitions that have a committed offset, are assigned to a member, or belong to a subscribed topic.
     *
     * <p>An empty group counts as subscribed to the topics for which it has offsets. A group that never had members belongs to a
     * tool or to a consumer that assigns partitions manually, and consumes only the committed partitions.
     */
    static SortedSet<PartitionId> partitions(GroupEntry group, MetadataImage image) {
        SortedSet<PartitionId> partitions = new TreeSet<>(GroupMember.ORDER);
        partitions.addAll(group.offsets().keySet());
        group.group()
                .members()
                .values()
                .forEach(member -> partitions.addAll(member.owned().keySet()));
        shared(group, image).forEach(topic -> topic.partitions()
                .forEach(assignment -> partitions.add(new PartitionId(topic.id(), assignment.partition()))));
        return partitions;
    }

    private static Stream<Topic> shared(GroupEntry group, MetadataImage image) {
        if (group.hasMembers()) {
            return group.group().members().values().stream()
                    .flatMap(member -> member.topics().stream())
                    .distinct()
                    .flatMap(name -> image.topic(name).stream());
        }
        if (group.group().epoch() == 0) {
            return Stream.empty();
        }
        return group.offsets().keySet().stream()
                .map(PartitionId::topicId)
                .distinct()
                .flatMap(topicId -> image.topic(topicId).stream());
    }
}
