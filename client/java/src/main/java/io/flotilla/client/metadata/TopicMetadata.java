package io.flotilla.client.metadata;

import com.google.errorprone.annotations.CheckReturnValue;
import io.flotilla.client.BrokerAddress;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The client's immutable metadata of one topic.
 *
 * @param metadataVersion the cluster's metadata version that it is based on, except for the leaders; 0 if the broker
 *     did not report it
 * @param topicId changes when a topic is deleted and recreated
 * @param config the topic's settings by name
 * @param partitions indexed by partition number
 */
@CheckReturnValue
public record TopicMetadata(
        long metadataVersion,
        String name,
        String topicId,
        Map<String, String> config,
        List<PartitionLeader> partitions) {
    /**
     * The leader of one partition.
     *
     * @param leader empty if there is no leader, or the known one turned out to be wrong
     */
    public record PartitionLeader(int leaderEpoch, Optional<BrokerAddress> leader) {
        /** Prefers the later epoch, and otherwise fills in an unknown leader. */
        PartitionLeader merge(PartitionLeader reported) {
            if (reported.leaderEpoch > leaderEpoch) {
                return reported;
            }
            return leader.isEmpty() ? new PartitionLeader(leaderEpoch, reported.leader) : this;
        }
    }

    public TopicMetadata {
        config = Map.copyOf(config);
        partitions = List.copyOf(partitions);
    }

    public int partitionCount() {
        return partitions.size();
    }

    /** Returns UNKNOWN_PARTITION if the topic has no such partition, and otherwise empty. */
    public Optional<LogException> errorFor(int partition) {
        return partition < partitions.size()
                ? Optional.empty()
                : Optional.of(new Refused(
                        ErrorCode.UNKNOWN_PARTITION,
                        "topic " + name + " has partitions 0 to " + (partitions.size() - 1) + ", not " + partition));
    }

    /** The leader of a partition; empty if none is known or there is no such partition. */
    public Optional<BrokerAddress> leaderOf(int partition) {
        return partition < partitions.size() ? partitions.get(partition).leader() : Optional.empty();
    }

    /**
     * Merges another broker's metadata. The newer version determines the partitions and settings, and a newer topic
     * with the same name replaces this one completely. Leaders are merged by epoch, because brokers learn of them
     * before the metadata does.
     */
    TopicMetadata merge(TopicMetadata reported) {
        boolean older = reported.isOlderThan(this);
        if (!reported.topicId.equals(topicId)) {
            return older ? this : reported;
        }
        TopicMetadata newer = older ? this : reported;
        List<PartitionLeader> merged = new ArrayList<>(newer.partitions);
        for (int i = 0; i < Math.min(partitionCount(), reported.partitionCount()); i++) {
            merged.set(i, partitions.get(i).merge(reported.partitions.get(i)));
        }
        return new TopicMetadata(newer.metadataVersion, name, topicId, newer.config, merged);
    }

    /** Returns whether this came from a broker that lags behind the other's. */
    public boolean isOlderThan(TopicMetadata other) {
        if (metadataVersion > 0 && other.metadataVersion > 0) {
            return metadataVersion < other.metadataVersion;
        }
        // Without versions, only the partition count helps: it never decreases.
        return topicId.equals(other.topicId) && partitionCount() < other.partitionCount();
    }

    TopicMetadata withLeader(int partition, PartitionLeader reported) {
        return partition < partitions.size()
                ? with(partition, partitions.get(partition).merge(reported))
                : this;
    }

    /**
     * Clears a leader that turned out to be wrong, so that the next hint for this partition applies whatever its epoch.
     * The cached epoch may have been wrong too.
     */
    TopicMetadata withoutLeader(int partition, BrokerAddress leader) {
        if (!leaderOf(partition).equals(Optional.of(leader))) {
            return this;
        }
        return with(partition, new PartitionLeader(partitions.get(partition).leaderEpoch(), Optional.empty()));
    }

    private TopicMetadata with(int partition, PartitionLeader changed) {
        List<PartitionLeader> copy = new ArrayList<>(partitions);
        copy.set(partition, changed);
        return new TopicMetadata(metadataVersion, name, topicId, config, copy);
    }
}
