package io.flotilla.broker.grpc.group;

import io.flotilla.protocol.v1.GroupDescription;
import io.flotilla.protocol.v1.GroupMemberDescription;
import io.flotilla.protocol.v1.GroupPartition;
import io.flotilla.protocol.v1.TopicPartition;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Removes from a group's description the topics that the caller may not describe. */
final class GroupDescriptionFilter {
    private GroupDescriptionFilter() {}

    static GroupDescription of(GroupDescription group, Predicate<String> visible) {
        List<GroupPartition> partitions =
                only(group.getPartitionsList(), each -> each.getPartition().getTopic(), visible);
        return group.toBuilder()
                .clearPartitions()
                .addAllPartitions(partitions)
                .setHiddenPartitionCount(group.getPartitionsCount() - partitions.size())
                .clearMissingTopics()
                .addAllMissingTopics(only(group.getMissingTopicsList(), name -> name, visible))
                .clearMembers()
                .addAllMembers(group.getMembersList().stream()
                        .map(member -> of(member, visible))
                        .toList())
                .build();
    }

    private static GroupMemberDescription of(GroupMemberDescription member, Predicate<String> visible) {
        return member.toBuilder()
                .clearTopics()
                .addAllTopics(only(member.getTopicsList(), name -> name, visible))
                .clearPartitions()
                .addAllPartitions(only(
                        member.getPartitionsList(), each -> each.getPartition().getTopic(), visible))
                .clearRevoked()
                .addAllRevoked(only(
                        member.getRevokedList(), each -> each.getPartition().getTopic(), visible))
                .clearAwaited()
                .addAllAwaited(only(member.getAwaitedList(), TopicPartition::getTopic, visible))
                .build();
    }

    private static <T> List<T> only(List<T> all, Function<T, String> topicOf, Predicate<String> visible) {
        return all.stream().filter(each -> visible.test(topicOf.apply(each))).toList();
    }
}
