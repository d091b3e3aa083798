package io.flotilla.client.group;

import io.flotilla.client.TopicPartition;
import io.flotilla.client.transport.WirePartition;
import io.flotilla.protocol.v1.AssignedPartition;
import io.flotilla.protocol.v1.GroupAssignment;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A member's assignment.
 *
 * @param version the version to acknowledge
 * @param memberEpoch the epoch that commits must carry
 * @param partitions all partitions that the member may read
 * @param revoked the partitions that it must commit and release; other members wait for them
 * @param revokeByNanos the revocation's deadline, as a {@link System#nanoTime()} value
 */
record Assignment(
        int version,
        int memberEpoch,
        Map<TopicPartition, Ownership> partitions,
        Set<TopicPartition> revoked,
        long revokeByNanos) {
    /** The empty assignment, which applies until the first one arrives. */
    static final Assignment NONE = new Assignment(0, 0, Map.of(), Set.of(), 0);

    /**
     * One uninterrupted period in which a member owns a partition. A new period means that another member owned it in
     * between.
     *
     * @param topicId 32 hexadecimal digits
     * @param sinceEpoch the epoch in which the period began
     */
    record Ownership(String topicId, int sinceEpoch) {}

    static Assignment of(GroupAssignment wire, long nowNanos) {
        Map<TopicPartition, Ownership> partitions = new HashMap<>();
        for (AssignedPartition one : wire.getPartitionsList()) {
            partitions.put(
                    WirePartition.fromProto(one.getPartition()), new Ownership(one.getTopicId(), one.getSinceEpoch()));
        }
        Set<TopicPartition> revoked = new HashSet<>();
        for (AssignedPartition one : wire.getRevokedList()) {
            revoked.add(WirePartition.fromProto(one.getPartition()));
        }
        long within = Duration.ofSeconds(
                        wire.getRevokeWithin().getSeconds(),
                        wire.getRevokeWithin().getNanos())
                .toNanos();
        return new Assignment(
                wire.getVersion(),
                wire.getMemberEpoch(),
                Map.copyOf(partitions),
                Set.copyOf(revoked),
                nowNanos + within);
    }

    /**
     * Returns the partitions of {@code held} that this assignment removes, including those that it assigns again with a
     * new ownership.
     */
    Set<TopicPartition> removedFrom(Map<TopicPartition, Ownership> held) {
        Set<TopicPartition> taken = new HashSet<>();
        held.forEach((partition, ownership) -> {
            if (!ownership.equals(partitions.get(partition))) {
                taken.add(partition);
            }
        });
        return taken;
    }

    /** Returns the partitions that this assignment adds to {@code held}. */
    List<TopicPartition> addedTo(Map<TopicPartition, Ownership> held) {
        return partitions.keySet().stream()
                .filter(partition -> !held.containsKey(partition))
                .sorted()
                .toList();
    }
}
