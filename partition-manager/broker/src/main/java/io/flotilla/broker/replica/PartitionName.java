package io.flotilla.broker.replica;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A partition as clients identify it. All name lookups go through this type, so that a topic is never confused with an earlier
 * one of the same name.
 *
 * @param partition any number; {@link #assignmentIn} checks that it exists
 * @param topicId the intended topic; empty for whichever has the name
 */
public record PartitionName(String topic, int partition, Optional<UUID> topicId) {
    public PartitionName(String topic, int partition) {
        this(topic, partition, Optional.empty());
    }

    /** Binds the name to this topic id, unless it already has one. */
    public PartitionName boundTo(UUID id) {
        return topicId.isPresent() ? this : new PartitionName(topic, partition, Optional.of(id));
    }

    /** Returns the name without a topic id. */
    public PartitionName ofAnyTopic() {
        return topicId.isEmpty() ? this : new PartitionName(topic, partition);
    }

    /** @throws Refused UNKNOWN_TOPIC, with the current topic's id if the name now belongs to another topic */
    public Topic topicIn(MetadataImage image) {
        Topic present = topicIn(image, topic);
        if (topicId.isPresent() && !topicId.get().equals(present.id())) {
            throw new Refused(
                    ErrorCode.UNKNOWN_TOPIC,
                    "topic '" + topic + "' with the id " + Topic.idText(topicId.get())
                            + " is gone; another topic has its name now, with the id " + present.idText(),
                    Map.of("topic", topic, "topic_id", present.idText()));
        }
        return present;
    }

    /** @throws Refused UNKNOWN_TOPIC */
    public static Topic topicIn(MetadataImage image, String name) {
        return image.topic(name)
                .orElseThrow(() -> new Refused(
                        ErrorCode.UNKNOWN_TOPIC,
                        "there is no topic '" + name + "'; create it, or check its name",
                        Map.of("topic", name)));
    }

    /** @throws Refused UNKNOWN_PARTITION */
    public PartitionAssignment assignmentIn(Topic found) {
        return found.partition(partition).orElseThrow(() -> {
            int count = found.partitions().size();
            return new Refused(
                    ErrorCode.UNKNOWN_PARTITION,
                    "topic '" + topic + "' has partitions 0 to " + (count - 1) + ", not " + partition,
                    Map.of(
                            "topic", topic,
                            "partition", Integer.toString(partition),
                            "partition_count", Integer.toString(count)));
        });
    }

    /** @throws Refused UNKNOWN_TOPIC or UNKNOWN_PARTITION */
    public PartitionId idIn(MetadataImage image) {
        Topic found = topicIn(image);
        return found.partitionId(assignmentIn(found).partition());
    }

    /** {@code orders-3}. */
    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
