package io.flotilla.broker.kafka.group.classic;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.group.AssignorKind;
import io.flotilla.metadata.group.ClassicProtocol;
import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts a {@link Generation} to its metadata entry. The topics and partitions of consumers are decoded, so that tools can show
 * the group and compute its lag. Members of other protocol types have no topics.
 */
final class GenerationEntry {
    /** The most bytes of subscriptions and assignments that are stored. Without them a new coordinator forces a rebalance. */
    private static final int WORDS_BYTES_MAX = 256 << 10;

    /** A metadata command is limited to 1 MiB, so larger groups are stored without topics and partitions. */
    private static final int ENTRY_BYTES_MAX = 512 << 10;

    /** The only Kafka assignor that Flotilla also has. The others are close to {@code UNIFORM}. */
    private static final String RANGE = "range";

    private GenerationEntry() {}

    static GroupEntry of(String group, Generation completed, MetadataImage image) {
        if (completed.members().isEmpty()) {
            return entry(group, completed.generation(), new TreeMap<>(), Optional.empty());
        }
        SortedMap<String, ClassicProtocol.MemberMetadata> metadata = new TreeMap<>();
        SortedMap<String, GroupMember> members = new TreeMap<>();
        SortedMap<String, GroupMember> withoutTopics = new TreeMap<>();
        for (Generation.Member member : completed.members()) {
            String id = member.info().id();
            metadata.put(id, member.metadata());
            ConsumerProtocolData consumer = ConsumerProtocolData.of(completed.type(), member.metadata());
            members.put(id, member(member, completed.generation(), consumer, image));
            withoutTopics.put(id, member(member, completed.generation(), ConsumerProtocolData.NONE, image));
        }
        ClassicProtocol all = new ClassicProtocol(completed.type(), completed.protocol(), completed.leader(), metadata);
        long length = metadata.values().stream()
                .mapToLong(ClassicProtocol.MemberMetadata::length)
                .sum();
        ClassicProtocol kept = length > WORDS_BYTES_MAX ? all.withoutMemberMetadata() : all;
        GroupEntry whole = entry(group, completed.generation(), members, Optional.of(kept));
        return whole.bytes() > ENTRY_BYTES_MAX
                ? entry(group, completed.generation(), withoutTopics, Optional.of(all.withoutMemberMetadata()))
                : whole;
    }

    private static GroupMember member(
            Generation.Member member, int generation, ConsumerProtocolData consumer, MetadataImage image) {
        SortedMap<PartitionId, Integer> owned = new TreeMap<>(GroupMember.ORDER);
        consumer.partitions().forEach((name, partitions) -> image.topic(name).ifPresent(topic -> partitions.stream()
                .filter(partition -> topic.partition(partition).isPresent())
                .forEach(partition -> owned.put(topic.partitionId(partition), generation))));
        return new GroupMember(
                member.info(), consumer.topics(), generation, 0, owned, Collections.emptySortedMap(), false);
    }

    private static GroupEntry entry(
            String group, int generation, SortedMap<String, GroupMember> members, Optional<ClassicProtocol> protocol) {
        Map<String, Set<PartitionId>> target = new HashMap<>();
        members.forEach((id, member) -> target.put(id, member.owned().keySet()));
        return new GroupEntry(
                new ConsumerGroup(
                        group,
                        generation,
                        protocol.filter(known -> known.name().equals(RANGE)).isPresent()
                                ? AssignorKind.RANGE
                                : AssignorKind.UNIFORM,
                        members,
                        target,
                        List.of()),
                Collections.emptySortedMap(),
                0,
                protocol);
    }
}
