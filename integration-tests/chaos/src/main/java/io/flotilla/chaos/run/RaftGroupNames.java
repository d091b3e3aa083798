package io.flotilla.chaos.run;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.client.TopicDescription;
import io.flotilla.metadata.replica.MetadataReplica;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.GroupId;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Maps Raft groups to partitions by the last twelve digits of the group id, which is how brokers log them.
 *
 * <p>Threading: safe.
 */
final class RaftGroupNames {
    /** The group of the cluster's metadata, as histories call it. */
    static final PartitionName METADATA = new PartitionName("metadata", 0);

    private static final int DIGITS = 12;

    private final Map<String, PartitionName> partitions = new ConcurrentHashMap<>();

    void addMetadata(String clusterId) {
        partitions.put(digits(MetadataReplica.groupIdOf(clusterId)), METADATA);
    }

    void add(TopicDescription topic) {
        UUID id = UUID.fromString(ReplicaFiles.dashed(topic.topicId()));
        for (int partition = 0; partition < topic.partitionCount(); partition++) {
            partitions.put(
                    digits(new PartitionId(id, partition).groupId()), new PartitionName(topic.name(), partition));
        }
    }

    /** Returns the group's partition. For an unknown group, the digits serve as the topic name. */
    PartitionName of(String digits) {
        return partitions.getOrDefault(
                digits.toUpperCase(Locale.ROOT), new PartitionName(digits.toLowerCase(Locale.ROOT), 0));
    }

    private static String digits(GroupId id) {
        String text = id.value().toString();
        return text.substring(text.length() - DIGITS).toUpperCase(Locale.ROOT);
    }
}
