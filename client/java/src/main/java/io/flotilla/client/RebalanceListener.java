package io.flotilla.client;

import java.util.Set;

/**
 * Is notified when partitions are assigned to a group consumer or taken from it. It is called on the thread that is in
 * {@link GroupConsumer#poll}, and may call the consumer. Its exceptions are thrown by {@code poll}.
 */
public interface RebalanceListener {
    /** Ignores all events. */
    RebalanceListener NONE = new RebalanceListener() {};

    /**
     * Called before these partitions are read from their committed offsets. {@link GroupConsumer#seek} may change their
     * positions.
     */
    default void onAssigned(Set<TopicPartition> partitions) {}

    /**
     * Called before these partitions move to other members, which happens after this method returns. This is the time
     * to commit offsets that only the application knows. No more of their records are returned.
     */
    default void onRevoked(Set<TopicPartition> partitions) {}

    /**
     * Called when these partitions already belong to other members because this member was removed, or when their topic
     * was deleted. Their offsets can no longer be committed, and other members will process the uncommitted records
     * again.
     */
    default void onLost(Set<TopicPartition> partitions) {}
}
