package io.flotilla.broker.kafka.data;

import io.flotilla.broker.health.PartitionStatus;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * Decides which replica serves a consumer (KIP-392). The leader and the follower apply the same test to the follower, so that
 * they do not send a consumer back and forth.
 *
 * <p>Threading: safe for all threads.
 */
public final class ReplicaSelector {
    private final int self;
    private final boolean rackAware;
    private final ClusterMetadata metadata;
    private final LaggingReplicas lagging;

    /** @param rackAware whether this broker sends consumers to a follower in their rack */
    public ReplicaSelector(int self, boolean rackAware, ClusterMetadata metadata, ReplicaReportCache reports) {
        this.self = self;
        this.rackAware = rackAware;
        this.metadata = metadata;
        this.lagging = new LaggingReplicas(reports, System::nanoTime);
    }

    /**
     * Returns the broker that a consumer should read from instead of this leader. Below feature level 5 there is none, because a
     * broker of an older release would refuse the consumer.
     */
    Optional<Integer> preferredFollower(PartitionName name, Partition leading, FetchingConsumer consumer) {
        if (!rackAware || consumer.rack().isEmpty()) {
            return Optional.empty();
        }
        MetadataImage image = metadata.image();
        if (!image.supports(Feature.FOLLOWER_FETCHING) || isNear(image, self, consumer)) {
            return Optional.empty();
        }
        List<Integer> near = leading.caughtUpFollowers().stream()
                .map(PeerId::nodeId)
                .filter(broker -> isNear(image, broker, consumer) && isCurrentVoter(image, name, broker))
                .sorted()
                .toList();
        return near.isEmpty() ? Optional.empty() : Optional.of(near.get(name.partition() % near.size()));
    }

    /**
     * Returns whether this broker's follower serves a consumer. One with a rack may have been sent by a leader whose setting
     * differs. Any other is better off at the leader, unless leaders announce their commits at once.
     */
    boolean servesAsFollower(PartitionName name, FetchingConsumer consumer) {
        return consumer.acceptsFollowers()
                && (rackAware || !consumer.rack().isEmpty())
                && isCurrentVoter(metadata.image(), name, self);
    }

    private static boolean isNear(MetadataImage image, int broker, FetchingConsumer consumer) {
        return image.broker(broker)
                        .filter(known -> known.rack().equals(consumer.rack())
                                && !known.status().isFenced())
                        .isPresent()
                && KafkaNodes.node(image, broker, consumer.listener()).isPresent();
    }

    private boolean isCurrentVoter(MetadataImage image, PartitionName name, int broker) {
        Topic topic = name.topicIn(image);
        return PartitionStatus.voters(image, name.assignmentIn(topic)).contains(broker)
                && !lagging.isLagging(image, topic, name.partition(), broker);
    }
}
