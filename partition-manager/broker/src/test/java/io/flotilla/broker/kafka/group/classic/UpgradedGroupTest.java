package io.flotilla.broker.kafka.group.classic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.broker.config.coordinator.KafkaGroupSettings;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.group.ClassicProtocol;
import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.thirdparty.kafka.common.message.ConsumerProtocolAssignment;
import io.flotilla.thirdparty.kafka.common.message.ConsumerProtocolSubscription;
import io.flotilla.thirdparty.kafka.common.protocol.MessageUtil;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UpgradedGroupTest {
    private static final Topic TOPIC = new Topic(
            new UUID(0, 1),
            "t",
            1,
            Map.of(),
            IntStream.range(0, 3)
                    .mapToObj(number -> PartitionAssignment.leaderless(number, List.of(PeerId.of(1, "d1"))))
                    .toList());
    private static final MetadataImage IMAGE = MetadataImage.of("c", 1, 0, List.of(), List.of(TOPIC));

    private static ConsumerProtocolSubscription owning(Integer... partitions) {
        ConsumerProtocolSubscription subscription = new ConsumerProtocolSubscription().setTopics(List.of("t"));
        subscription
                .ownedPartitions()
                .add(new ConsumerProtocolSubscription.TopicPartition()
                        .setTopic("t")
                        .setPartitions(List.of(partitions)));
        return subscription;
    }

    private static ConsumerProtocolAssignment assigned(Integer... partitions) {
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment();
        assignment
                .assignedPartitions()
                .add(new ConsumerProtocolAssignment.TopicPartition()
                        .setTopic("t")
                        .setPartitions(List.of(partitions)));
        return assignment;
    }

    private static ClassicMember member(
            String id, ConsumerProtocolSubscription subscription, ConsumerProtocolAssignment assignment) {
        ClassicMember member = new ClassicMember(
                new MemberInfo(id, Optional.empty(), "c", "h", Optional.empty(), 1, 1),
                Map.of("sticky", new OpaqueBytes(MessageUtil.toVersionPrefixedBytes((short) 1, subscription))),
                0);
        member.assignment = new OpaqueBytes(MessageUtil.toVersionPrefixedBytes((short) 1, assignment));
        return member;
    }

    private static ConsumerGroup upgrade(String type, ClassicMember... members) {
        GroupEntry stored = new GroupEntry(
                ConsumerGroup.empty("g").withEpoch(4),
                new TreeMap<>(GroupMember.ORDER),
                0,
                Optional.of(new ClassicProtocol(type, "sticky", "a", new TreeMap<>())));
        ClassicGroup group = ClassicGroup.of(stored, List.of(members), KafkaGroupSettings.DEFAULTS, 0);
        return UpgradedGroup.of("g", group, KafkaGroupSettings.DEFAULTS, IMAGE).group();
    }

    @Test
    void shouldLetAMemberHoldWhatItMayStillBeReading() {
        ConsumerGroup group =
                upgrade("consumer", member("a", owning(0, 1, 2), assigned(0)), member("b", owning(), assigned(2)));

        assertThat(group.member("a").orElseThrow().owned())
                .containsOnlyKeys(TOPIC.partitionId(0), TOPIC.partitionId(1));
        assertThat(group.member("a").orElseThrow().revoking()).containsOnlyKeys(TOPIC.partitionId(2));
        assertThat(group.member("b").orElseThrow().owned()).containsOnlyKeys(TOPIC.partitionId(2));
        assertThat(group.classicGeneration()).contains(4);
    }

    @Test
    void shouldRefuseMembersThatTheCoordinatorCannotAssign() {
        assertThatThrownBy(() -> upgrade("connect", member("a", owning(), assigned(0))))
                .hasMessageContaining("of type 'connect'");
        assertThatThrownBy(() ->
                        upgrade("consumer", member("a", owning(), assigned(0).setUserData(ByteBuffer.allocate(1)))))
                .hasMessageContaining("adds data of its own");
    }

    @Test
    void shouldRefuseAGroupOfTenTimesWhatACommandHolds() {
        List<String> topics = IntStream.range(0, 10 * 768)
                .mapToObj(number -> number + "x".repeat(1_024))
                .toList();

        assertThatThrownBy(() -> upgrade("consumer", member("a", owning().setTopics(topics), assigned(0))))
                .hasMessageContaining("take more than 786432 bytes");
    }
}
