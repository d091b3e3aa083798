package io.flotilla.client.transport;

import io.flotilla.client.TopicPartition;

/** Converts partitions between the API and the wire format. */
public final class WirePartition {
    private WirePartition() {}

    public static io.flotilla.protocol.v1.TopicPartition toProto(TopicPartition partition) {
        return toProto(partition, "");
    }

    /** @param topicId the id of the intended topic; empty for whichever topic has the name */
    public static io.flotilla.protocol.v1.TopicPartition toProto(TopicPartition partition, String topicId) {
        return io.flotilla.protocol.v1.TopicPartition.newBuilder()
                .setTopic(partition.topic())
                .setPartition(partition.partition())
                .setTopicId(topicId)
                .build();
    }

    public static TopicPartition fromProto(io.flotilla.protocol.v1.TopicPartition partition) {
        return new TopicPartition(partition.getTopic(), partition.getPartition());
    }
}
