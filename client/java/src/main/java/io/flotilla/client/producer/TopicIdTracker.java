package io.flotilla.client.producer;

import io.flotilla.client.metadata.TopicMetadata;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the id of the topic that a partition's records go to, across deletion and recreation, and decides when the
 * topic no longer exists.
 *
 * <p>Pure: time is passed in. Confined to its owner's thread.
 */
final class TopicIdTracker {
    /** How long to wait for the metadata of a recreated topic that a leader has reported. */
    private static final long SUCCESSOR_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private final long graceNanos;
    private TopicMetadata topic;
    private @Nullable Long notFoundSinceNanos;

    /** The id of the topic that replaced this one, as reported by a leader. */
    private Optional<String> successor = Optional.empty();

    /** @param graceNanos how long brokers must report the topic missing before it counts as deleted */
    TopicIdTracker(TopicMetadata topic, long graceNanos) {
        this.topic = topic;
        this.graceNanos = graceNanos;
    }

    /** Returns the id, which changes when a topic is deleted and recreated. */
    String topicId() {
        return topic.topicId();
    }

    /**
     * Applies the topic's current metadata, unless that is older than the tracked one and no leader has confirmed it.
     *
     * @return whether the topic was recreated
     */
    boolean follow(TopicMetadata now) {
        if (now.isOlderThan(topic) && !successor.equals(Optional.of(now.topicId()))) {
            return false;
        }
        boolean replaced = !now.topicId().equals(topic.topicId());
        topic = now;
        if (replaced) {
            confirmed();
        }
        return replaced;
    }

    /**
     * Records a broker's report that the topic or partition does not exist. The broker may just not know a new one yet.
     *
     * @param successorId the id of the topic that has the name now, if the broker reported one
     * @return whether the topic now counts as deleted; any topic that is later found under its name is then a new one
     */
    boolean notFound(long nowNanos, Optional<String> successorId) {
        successor = successorId.or(() -> successor);
        if (notFoundSinceNanos == null) {
            notFoundSinceNanos = nowNanos;
        }
        long patienceNanos = successor.isPresent() ? Math.max(graceNanos, SUCCESSOR_NANOS_MAX) : graceNanos;
        if (nowNanos - notFoundSinceNanos < patienceNanos) {
            return false;
        }
        confirmed();
        topic = new TopicMetadata(0, topic.name(), topic.topicId(), topic.config(), topic.partitions());
        return true;
    }

    /** Records that the partition's leader accepts batches. */
    void confirmed() {
        notFoundSinceNanos = null;
        successor = Optional.empty();
    }
}
