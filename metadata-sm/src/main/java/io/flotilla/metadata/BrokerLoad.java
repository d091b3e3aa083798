package io.flotilla.metadata;

/**
 * What a broker holds once all reassignments in progress are complete. Deleted topics do not count.
 *
 * @param preferredLeaders without those of {@linkplain Topic#pinned pinned} topics, which are no reason to reorder the replicas of others
 */
public record BrokerLoad(int replicas, int preferredLeaders) {
    static final BrokerLoad NONE = new BrokerLoad(0, 0);

    BrokerLoad plus(BrokerLoad other) {
        return new BrokerLoad(replicas + other.replicas, preferredLeaders + other.preferredLeaders);
    }
}
