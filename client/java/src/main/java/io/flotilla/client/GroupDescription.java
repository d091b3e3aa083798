package io.flotilla.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A consumer group with its members.
 *
 * @param epoch increases with each new target assignment
 * @param members sorted by id
 * @param rebalances the last ten rebalances, the newest last
 * @param missingTopics subscribed topics that do not exist
 * @param partitions the partitions with a committed offset and all other partitions of the subscribed topics, sorted by
 *     topic and number
 * @param emptySince since when it has had no members; empty while it has some
 * @param expiresAt when its offsets expire if nobody joins or commits; empty while it has members, or if offsets never
 *     expire
 * @param pendingRebalance the rebalance in progress; empty if there is none, or if the coordinator is older than 0.3.0
 * @param hiddenPartitionCount the number of partitions that {@code partitions} omits because the caller may not
 *     describe their topics
 * @param phase the state as Kafka's tools show it
 */
public record GroupDescription(
        String group,
        GroupState state,
        int epoch,
        GroupAssignor assignor,
        List<GroupMemberDescription> members,
        List<GroupRebalance> rebalances,
        List<String> missingTopics,
        List<GroupPartition> partitions,
        Optional<Instant> emptySince,
        Optional<Instant> expiresAt,
        Optional<GroupPendingRebalance> pendingRebalance,
        int hiddenPartitionCount,
        GroupPhase phase) {
    public GroupDescription {
        members = List.copyOf(members);
        rebalances = List.copyOf(rebalances);
        missingTopics = List.copyOf(missingTopics);
        partitions = List.copyOf(partitions);
    }

    /** Describes a group without a pending rebalance and without hidden partitions. */
    public GroupDescription(
            String group,
            GroupState state,
            int epoch,
            GroupAssignor assignor,
            List<GroupMemberDescription> members,
            List<GroupRebalance> rebalances,
            List<String> missingTopics,
            List<GroupPartition> partitions,
            Optional<Instant> emptySince,
            Optional<Instant> expiresAt) {
        this(
                group,
                state,
                epoch,
                assignor,
                members,
                rebalances,
                missingTopics,
                partitions,
                emptySince,
                expiresAt,
                Optional.empty(),
                0,
                GroupPhase.of(state));
    }

    /**
     * Returns the total lag in records. It is empty if the lag of any partition is unknown, if partitions are hidden,
     * or if the group's subscription is unknown. {@link GroupPartition#lagRecords} has the lag of one partition.
     */
    public OptionalLong lagRecords() {
        boolean known = !partitions.isEmpty()
                && hiddenPartitionCount == 0
                && partitions.stream()
                        .allMatch(partition -> partition.lagRecords().isPresent());
        return known ? OptionalLong.of(knownLagRecords()) : OptionalLong.empty();
    }

    /** Returns the sum of the known partition lags, which is a lower bound of the total lag. */
    public long knownLagRecords() {
        return partitions.stream()
                .map(GroupPartition::lagRecords)
                .flatMapToLong(OptionalLong::stream)
                .sum();
    }
}
