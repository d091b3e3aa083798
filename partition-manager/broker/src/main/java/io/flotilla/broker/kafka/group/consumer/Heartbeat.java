package io.flotilla.broker.kafka.group.consumer;

import io.flotilla.broker.group.subscription.Subscription;
import io.flotilla.broker.group.subscription.TopicPattern;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a ConsumerGroupHeartbeat request. An empty field is unchanged.
 *
 * @param epoch the last member epoch that it received
 * @param names the subscribed topics
 * @param pattern the subscribed pattern; an empty text for none
 * @param owned all partitions that it owns
 * @param complete whether all fields are set, as in the first request and after a failure
 */
record Heartbeat(
        int epoch,
        Optional<SortedSet<String>> names,
        Optional<String> pattern,
        Optional<Set<PartitionId>> owned,
        boolean complete) {
    /** The rebalance timeout of a request that does not set it. */
    static final int AS_BEFORE = -1;

    static Heartbeat of(ConsumerGroupHeartbeatRequestData request) {
        @Nullable List<String> names = request.subscribedTopicNames();
        @Nullable List<ConsumerGroupHeartbeatRequestData.TopicPartitions> reads = request.topicPartitions();
        return new Heartbeat(
                request.memberEpoch(),
                names == null ? Optional.empty() : Optional.of(new TreeSet<>(names)),
                Optional.ofNullable(request.subscribedTopicRegex()),
                reads == null ? Optional.empty() : Optional.of(partitions(reads)),
                reads != null && request.rebalanceTimeoutMs() != AS_BEFORE);
    }

    private static Set<PartitionId> partitions(List<ConsumerGroupHeartbeatRequestData.TopicPartitions> topics) {
        Set<PartitionId> partitions = new HashSet<>();
        topics.forEach(topic -> {
            UUID id = new UUID(
                    topic.topicId().getMostSignificantBits(), topic.topicId().getLeastSignificantBits());
            topic.partitions().stream()
                    .filter(partition -> partition >= 0) // negative ones do not exist
                    .forEach(partition -> partitions.add(new PartitionId(id, partition)));
        });
        return partitions;
    }

    /** @throws io.flotilla.protocol.error.Refused INVALID_REQUEST with {@link TopicPattern#REFUSED} if the pattern is bad */
    Subscription subscription(Subscription before) {
        return new Subscription(
                names.orElse(before.names()),
                pattern.isEmpty()
                        ? before.pattern()
                        : pattern.filter(text -> !text.isEmpty()).map(TopicPattern::compile));
    }
}
