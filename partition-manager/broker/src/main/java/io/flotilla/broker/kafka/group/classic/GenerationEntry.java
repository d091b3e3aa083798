package io.flotilla.broker.kafka.group.classic;

import io.flotilla.broker.kafka.group.ConsumerProtocol;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.group.AssignorKind;
import io.flotilla.metadata.group.ClassicProtocol;
import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Converts a {@link Generation} to its metadata entry, and a stored group back to its members. The topics and partitions of consumers are decoded, so that tools can show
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
            Optional<ClassicProtocol> type = image.supports(Feature.KAFKA_GROUP_RULES)
                    ? Optional.of(ClassicProtocol.ofType(completed.type()))
                    : Optional.empty();
            return entry(group, completed.generation(), new TreeMap<>(), type);
        }
        SortedMap<String, ClassicProtocol.MemberMetadata> metadata = new TreeMap<>();
        SortedMap<String, GroupMember> members = new TreeMap<>();
        SortedMap<String, GroupMember> withoutTopics = new TreeMap<>();
        for (Generation.Member member : completed.members()) {
            String id = member.info().id();
            metadata.put(id, member.metadata());
            GroupMember bare = member(member.info(), completed.generation(), new TreeSet<>(), List.of());
            boolean consumes = completed.type().equals(ClassicProtocol.CONSUMER_TYPE);
            members.put(
                    id,
                    consumes ? consumer(member, completed.generation(), image).orElse(bare) : bare);
            withoutTopics.put(id, bare);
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

    private static Optional<GroupMember> consumer(Generation.Member member, int generation, MetadataImage image) {
        return ConsumerProtocol.topics(member.metadata().subscription())
                .flatMap(topics -> ConsumerProtocol.assignment(member.metadata().assignment(), image)
                        .map(assignment -> member(member.info(), generation, topics, assignment.partitions())));
    }

    private static GroupMember member(
            MemberInfo info, int generation, SortedSet<String> topics, List<PartitionId> partitions) {
        SortedMap<PartitionId, Integer> owned = new TreeMap<>(GroupMember.ORDER);
        partitions.forEach(partition -> owned.put(partition, generation));
        return new GroupMember(info, topics, generation, 0, owned, Collections.emptySortedMap(), false);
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

    /** Restores the members of a stored classic group. */
    static List<ClassicMember> membersOf(GroupEntry entry, MetadataImage image, long nowMillis) {
        ClassicProtocol protocol = entry.classic().orElseThrow();
        return entry.group().members().values().stream()
                .map(member -> restore(member, protocol, image, nowMillis))
                .toList();
    }

    /** After a downgrade, and in a large group, there is no metadata, so it is encoded from the topics and partitions. */
    private static ClassicMember restore(
            GroupMember stored, ClassicProtocol protocol, MetadataImage image, long nowMillis) {
        ClassicProtocol.MemberMetadata metadata = protocol.memberMetadata().get(stored.id());
        boolean downgraded = stored.info().isClassic();
        OpaqueBytes subscription;
        if (metadata != null) {
            subscription = metadata.subscription();
        } else {
            subscription = downgraded || !stored.topics().isEmpty()
                    ? ConsumerProtocol.subscriptionOf(stored, image)
                    : OpaqueBytes.NONE;
        }
        List<String> names = downgraded ? stored.info().classicProtocols() : List.of(protocol.name());
        Map<String, OpaqueBytes> protocols = new LinkedHashMap<>();
        names.forEach(name -> protocols.put(name, subscription));
        ClassicMember member = new ClassicMember(stored.info().withKafka(Optional.empty()), protocols, nowMillis);
        if (metadata != null) {
            member.assignment = metadata.assignment();
        } else if (downgraded) {
            member.assignment = ConsumerProtocol.assignmentOf(stored, image);
        }
        return member;
    }
}
