package io.flotilla.broker.kafka.group.admin;

import io.flotilla.broker.group.ClassicGroupReport;
import io.flotilla.broker.group.GroupView;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.group.ClassicProtocol.MemberMetadata;
import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.thirdparty.kafka.common.message.ConsumerProtocolAssignment;
import io.flotilla.thirdparty.kafka.common.message.ConsumerProtocolAssignment.TopicPartition;
import io.flotilla.thirdparty.kafka.common.message.ConsumerProtocolSubscription;
import io.flotilla.thirdparty.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import io.flotilla.thirdparty.kafka.common.protocol.MessageUtil;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Describes members for DescribeGroups. The subscriptions and assignments of classic members are passed on unchanged, and those
 * of other members are encoded in the same format.
 */
final class MemberDescriptions {
    /** Version 0 of the consumer protocol, which every client can read and which has all the fields needed. */
    private static final short FIRST_VERSION = 0;

    private static final MemberMetadata NOTHING = new MemberMetadata(OpaqueBytes.NONE, OpaqueBytes.NONE);

    private MemberDescriptions() {}

    /** Returns the assignor's name; empty if it is unknown. */
    static String protocol(GroupView group) {
        return group.classic().map(ClassicGroupReport::protocol).orElseGet(() -> group.serverAssigned()
                .map(served -> served.assignor().name().toLowerCase(Locale.ROOT))
                .orElse(""));
    }

    static List<DescribedGroupMember> of(GroupView group, MetadataImage image) {
        return group.classic().map(MemberDescriptions::ofClassic).orElseGet(() -> group.serverAssigned()
                .map(served -> ofServerAssigned(served, image))
                .orElse(List.of()));
    }

    private static List<DescribedGroupMember> ofClassic(ClassicGroupReport classicGroup) {
        return classicGroup.members().stream()
                .map(member -> {
                    MemberMetadata metadata = classicGroup.memberMetadata().getOrDefault(member.id(), NOTHING);
                    return toResponse(
                            member,
                            metadata.subscription().array(),
                            metadata.assignment().array());
                })
                .toList();
    }

    private static List<DescribedGroupMember> ofServerAssigned(ConsumerGroup group, MetadataImage image) {
        return group.members().values().stream()
                .map(member -> toResponse(
                        member.info(),
                        MessageUtil.toVersionPrefixedBytes(
                                FIRST_VERSION,
                                new ConsumerProtocolSubscription().setTopics(List.copyOf(member.topics()))),
                        MessageUtil.toVersionPrefixedBytes(FIRST_VERSION, assignment(member, image))))
                .toList();
    }

    private static ConsumerProtocolAssignment assignment(GroupMember member, MetadataImage image) {
        Map<String, TopicPartition> topics = new TreeMap<>();
        member.owned().keySet().forEach(partition -> image.topic(partition.topicId())
                .ifPresent(topic -> topics.computeIfAbsent(topic.name(), name -> new TopicPartition().setTopic(name))
                        .partitions()
                        .add(partition.partition())));
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment();
        topics.values().forEach(assignment.assignedPartitions()::add);
        return assignment;
    }

    private static DescribedGroupMember toResponse(MemberInfo member, byte[] subscription, byte[] assignment) {
        return new DescribedGroupMember()
                .setMemberId(member.id())
                .setGroupInstanceId(member.instanceId().orElse(null))
                .setClientId(member.clientId())
                .setClientHost(member.host())
                .setMemberMetadata(subscription)
                .setMemberAssignment(assignment);
    }
}
