package io.flotilla.client;

/**
 * A replica, as reported by its own broker.
 *
 * @param highWatermark the first offset that it does not know to be committed
 * @param appliedIndex the Raft index of the last applied entry
 */
public record ReplicaDescription(
        TopicPartition partition,
        ReplicaRole role,
        int leaderEpoch,
        long logStartOffset,
        long highWatermark,
        long appliedIndex) {}
