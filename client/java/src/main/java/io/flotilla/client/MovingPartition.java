package io.flotilla.client;

import java.util.List;

/**
 * A partition that an operation has not finished.
 *
 * @param replicaBrokerIds the current replicas, the preferred leader first
 * @param targetBrokerIds the target replicas, the preferred leader first; empty if the move has not started
 * @param voterBrokerIds the current voters, as last reported by the partition's leader
 */
public record MovingPartition(
        TopicPartition partition,
        List<Integer> replicaBrokerIds,
        List<Integer> targetBrokerIds,
        List<Integer> voterBrokerIds) {
    public MovingPartition {
        replicaBrokerIds = List.copyOf(replicaBrokerIds);
        targetBrokerIds = List.copyOf(targetBrokerIds);
        voterBrokerIds = List.copyOf(voterBrokerIds);
    }
}
