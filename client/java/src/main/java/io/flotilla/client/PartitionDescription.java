package io.flotilla.client;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A partition, as far as the responding broker knows.
 *
 * @param leaderBrokerId empty while there is no leader
 * @param leaderEpoch increases with each election
 * @param logStartOffset present if a replica is open and its broker responds
 * @param highWatermark present if {@code logStartOffset} is
 * @param targetBrokerIds the target replicas of a move, the preferred leader first; empty if the partition is not
 *     moving
 * @param voterBrokerIds the voters during a move; empty if the partition is not moving
 * @param inSyncBrokerIds the voters that are open and have caught up with a ready leader, including the leader. Absent
 *     if the leader could not be reached, in the result of a change or a dry run, and from brokers of release 0.2.0 and
 *     earlier
 */
public record PartitionDescription(
        TopicPartition partition,
        List<Integer> replicaBrokerIds,
        OptionalInt leaderBrokerId,
        int leaderEpoch,
        OptionalLong logStartOffset,
        OptionalLong highWatermark,
        List<Integer> targetBrokerIds,
        List<Integer> voterBrokerIds,
        Optional<List<Integer>> inSyncBrokerIds) {

    public PartitionDescription {
        replicaBrokerIds = List.copyOf(replicaBrokerIds);
        targetBrokerIds = List.copyOf(targetBrokerIds);
        voterBrokerIds = List.copyOf(voterBrokerIds);
        inSyncBrokerIds = inSyncBrokerIds.map(List::copyOf);
    }

    /** A partition whose in-sync replicas are not known. */
    public PartitionDescription(
            TopicPartition partition,
            List<Integer> replicaBrokerIds,
            OptionalInt leaderBrokerId,
            int leaderEpoch,
            OptionalLong logStartOffset,
            OptionalLong highWatermark,
            List<Integer> targetBrokerIds,
            List<Integer> voterBrokerIds) {
        this(
                partition,
                replicaBrokerIds,
                leaderBrokerId,
                leaderEpoch,
                logStartOffset,
                highWatermark,
                targetBrokerIds,
                voterBrokerIds,
                Optional.empty());
    }

    /** A partition that is not moving. */
    public PartitionDescription(
            TopicPartition partition,
            List<Integer> replicaBrokerIds,
            OptionalInt leaderBrokerId,
            int leaderEpoch,
            OptionalLong logStartOffset,
            OptionalLong highWatermark) {
        this(
                partition,
                replicaBrokerIds,
                leaderBrokerId,
                leaderEpoch,
                logStartOffset,
                highWatermark,
                List.of(),
                List.of());
    }

    public boolean isMoving() {
        return !targetBrokerIds.isEmpty();
    }
}
