package io.flotilla.broker.kafka.group.classic;

import io.flotilla.broker.config.coordinator.KafkaGroupSettings;
import io.flotilla.broker.kafka.group.ConsumerProtocol;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.group.AssignorKind;
import io.flotilla.metadata.group.ClassicProtocol;
import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.EncodedSize;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Converts a classic group, in any phase of a rebalance, to a server-assigned one (ADR 0029).
 *
 * <p>A member may be reading its last assignment, and also what it reported as owned when it last joined: a cooperative member
 * releases a partition only some time after it has received an assignment without it. It keeps all of these. One that is also
 * another member's counts as being revoked, so that no third member receives it before both have released it.
 */
final class UpgradedGroup {
    /** A metadata command is limited to 1 MiB, and also holds the member that is joining. */
    private static final int ENTRY_BYTES_MAX = 768 << 10;

    private static final int FIRST_VERSION = 1;

    private UpgradedGroup() {}

    /** @throws Refused GROUP_NOT_EMPTY if the group cannot be upgraded */
    static GroupEntry of(String name, ClassicGroup group, KafkaGroupSettings settings, MetadataImage image) {
        if (!settings.migrationPolicy().allowsUpgrade()) {
            throw refused(name, "group.consumer.migration.policy allows no upgrade");
        }
        if (!group.rebalance().type().equals(ClassicProtocol.CONSUMER_TYPE)) {
            throw refused(
                    name,
                    "they are not consumers, but of type '" + group.rebalance().type() + "'");
        }
        if (group.members().size() > settings.consumerMembersMax()) {
            throw refused(name, "they are more than group.consumer.max.size");
        }
        Map<String, List<PartitionId>> assigned = new HashMap<>();
        Map<PartitionId, String> owners = new HashMap<>();
        for (ClassicMember member : group.members()) {
            List<PartitionId> partitions = assignmentOf(name, member, image);
            assigned.put(member.id, partitions);
            partitions.forEach(partition -> owners.putIfAbsent(partition, member.id));
        }
        SortedMap<String, GroupMember> members = new TreeMap<>();
        Map<String, Set<PartitionId>> target = new HashMap<>();
        for (ClassicMember member : group.members()) {
            ClassicConsumer consumer = ClassicConsumer.of(member.info, member.protocols, image)
                    .orElseThrow(() -> refused(name, "the subscription of " + member.id + " is malformed or unknown"));
            GroupMember upgraded = member(
                    consumer,
                    assigned.getOrDefault(member.id, List.of()),
                    owners,
                    group.rebalance().generation());
            members.put(member.id, upgraded);
            target.put(member.id, upgraded.owned().keySet());
        }
        // A higher epoch makes every member rejoin, which completes the interrupted rebalance.
        int epoch = group.rebalance().isStable()
                ? group.rebalance().generation()
                : group.rebalance().generation() + 1;
        GroupEntry entry = new GroupEntry(
                new ConsumerGroup(name, epoch, AssignorKind.UNIFORM, members, target, List.of()),
                Collections.emptySortedMap(),
                0,
                Optional.empty());
        if (EncodedSize.of(entry) > ENTRY_BYTES_MAX) {
            throw refused(name, "their topics and partitions take more than " + ENTRY_BYTES_MAX + " bytes");
        }
        return entry;
    }

    private static List<PartitionId> assignmentOf(String name, ClassicMember member, MetadataImage image) {
        return ConsumerProtocol.assignment(Objects.requireNonNullElse(member.assignment, OpaqueBytes.NONE), image)
                .filter(assignment -> !assignment.hasUserData())
                .orElseThrow(() -> refused(name, "their assignor adds data of its own, which would be lost"))
                .partitions();
    }

    /** @param owners gains the member's partitions that have no owner yet */
    private static GroupMember member(
            ClassicConsumer consumer, List<PartitionId> assigned, Map<PartitionId, String> owners, int generation) {
        String id = consumer.info().id();
        SortedMap<PartitionId, Integer> owned = new TreeMap<>(GroupMember.ORDER);
        SortedMap<PartitionId, GroupMember.Revocation> revoking = new TreeMap<>(GroupMember.ORDER);
        Stream.concat(assigned.stream(), consumer.owned().stream()).forEach(partition -> {
            if (owners.computeIfAbsent(partition, free -> id).equals(id)) {
                owned.put(partition, generation);
            } else {
                revoking.put(partition, new GroupMember.Revocation(generation, FIRST_VERSION));
            }
        });
        return new GroupMember(consumer.info(), consumer.topics(), generation, FIRST_VERSION, owned, revoking, false);
    }

    private static Refused refused(String name, String why) {
        return new Refused(
                ErrorCode.GROUP_NOT_EMPTY,
                "group '" + name + "' has members with group.protocol=classic and cannot be upgraded: " + why
                        + "; stop them first");
    }
}
