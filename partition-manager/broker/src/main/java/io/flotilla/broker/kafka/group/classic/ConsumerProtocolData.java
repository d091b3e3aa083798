package io.flotilla.broker.kafka.group.classic;

import io.flotilla.metadata.group.ClassicProtocol.MemberMetadata;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.thirdparty.kafka.common.message.ConsumerProtocolAssignment;
import io.flotilla.thirdparty.kafka.common.message.ConsumerProtocolSubscription;
import io.flotilla.thirdparty.kafka.common.protocol.ByteBufferAccessor;
import io.flotilla.thirdparty.kafka.common.protocol.Message;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The parts of a consumer's subscription and assignment that the broker needs, decoded from Kafka's consumer protocol.
 *
 * @param topics the subscribed topics
 * @param partitions the assigned partitions, by topic name
 */
record ConsumerProtocolData(SortedSet<String> topics, Map<String, List<Integer>> partitions) {
    static final ConsumerProtocolData NONE = new ConsumerProtocolData(Collections.emptySortedSet(), Map.of());

    private static final String CONSUMERS = "consumer";

    static ConsumerProtocolData of(String type, MemberMetadata metadata) {
        if (!type.equals(CONSUMERS)) {
            return NONE;
        }
        try {
            ConsumerProtocolSubscription wanted = read(
                    metadata.subscription(),
                    new ConsumerProtocolSubscription(),
                    ConsumerProtocolSubscription.HIGHEST_SUPPORTED_VERSION);
            ConsumerProtocolAssignment got = read(
                    metadata.assignment(),
                    new ConsumerProtocolAssignment(),
                    ConsumerProtocolAssignment.HIGHEST_SUPPORTED_VERSION);
            Map<String, List<Integer>> partitions = new HashMap<>();
            got.assignedPartitions().forEach(topic -> partitions.put(topic.topic(), topic.partitions()));
            return new ConsumerProtocolData(new TreeSet<>(wanted.topics()), partitions);
        } catch (RuntimeException malformed) { // the bytes are the members' business; Kafka has no specific exception
            return NONE;
        }
    }

    /** Decodes bytes that start with their version. A newer version can be read as the newest known one. */
    private static <M extends Message> M read(OpaqueBytes bytes, M message, short newest) {
        if (bytes.length() > 0) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes.array());
            short version = buffer.getShort();
            message.read(new ByteBufferAccessor(buffer), version > newest ? newest : version);
        }
        return message;
    }
}
