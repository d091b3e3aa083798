package io.flotilla.client;

import java.util.Optional;

/**
 * A replica, as reported by its own broker.
 *
 * @param highWatermark the first offset that it does not know to be committed
 * @param appliedIndex the Raft index of the last applied entry
 * @param statistics present only from {@link Admin#brokerStatistics}, and not from brokers older than 0.3.0
 */
public record ReplicaDescription(
        TopicPartition partition,
        ReplicaRole role,
        int leaderEpoch,
        long logStartOffset,
        long highWatermark,
        long appliedIndex,
        Optional<ReplicaStatistics> statistics) {
    /** A replica without statistics. */
    public ReplicaDescription(
            TopicPartition partition,
            ReplicaRole role,
            int leaderEpoch,
            long logStartOffset,
            long highWatermark,
            long appliedIndex) {
        this(partition, role, leaderEpoch, logStartOffset, highWatermark, appliedIndex, Optional.empty());
    }
}
