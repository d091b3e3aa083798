package io.flotilla.client;

import java.util.List;
import java.util.OptionalInt;

/**
 * What a cluster recovery does, or would do.
 *
 * @param sourceBrokerId the broker from which the metadata continues
 * @param lostBrokerIds the brokers that do not respond, have a new disk, or have lost their metadata voter
 * @param metadataVersion the first version of the recovered metadata
 * @param topicCount the topics in that metadata
 * @param groupCount the consumer groups in it
 * @param abortedTransactionCount the open transactions, which are aborted
 * @param intactPartitionCount the partitions that still have a majority, and lose nothing
 * @param partitions all other partitions
 */
public record ClusterRecoveryPlan(
        int sourceBrokerId,
        List<Integer> lostBrokerIds,
        long metadataVersion,
        int topicCount,
        int groupCount,
        int abortedTransactionCount,
        int intactPartitionCount,
        List<Partition> partitions) {
    public ClusterRecoveryPlan {
        lostBrokerIds = List.copyOf(lostBrokerIds);
        partitions = List.copyOf(partitions);
    }

    /**
     * A partition that may lose records.
     *
     * @param partition has the topic's id for a name if the metadata does not have the topic
     * @param brokerId the broker with its best replica, or with a closed one if it stays offline; empty if no replica survives
     * @param highWatermark that replica has at least the records before this offset
     */
    public record Partition(TopicPartition partition, Action action, OptionalInt brokerId, long highWatermark) {}

    /** What happens to a partition. */
    public enum Action {
        /** It continues from one replica. */
        RECOVER,
        /** It stays offline, because no replica survives or a surviving one is closed. */
        LEAVE_OFFLINE,
        /** The metadata does not have it, so its replicas are quarantined. */
        QUARANTINE,
        /** An action of a newer release. */
        UNKNOWN
    }
}
