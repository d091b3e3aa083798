package io.flotilla.broker.config.coordinator;

import java.time.Duration;

/**
 * The settings of the group coordinator that correspond to Kafka's.
 *
 * @param initialRebalanceDelay how long the first rebalance of a classic group waits for more members
 * @param rejectsShortSessions whether a classic member's session timeout below the minimum is an error, instead of being raised
 * @param rejectsLongSessions whether one above the maximum is an error, instead of being lowered
 * @param classicMembersMax the most members of a classic group
 * @param consumerMembersMax the most members of a group with the consumer protocol
 * @param offsetMetadataLengthMax the most characters of metadata in an offset that a Kafka client commits
 * @param expiryInterval how often the coordinator checks for expired offsets
 */
public record KafkaGroupSettings(
        Duration initialRebalanceDelay,
        boolean rejectsShortSessions,
        boolean rejectsLongSessions,
        int classicMembersMax,
        int consumerMembersMax,
        MigrationPolicy migrationPolicy,
        int offsetMetadataLengthMax,
        Duration expiryInterval) {
    public static final KafkaGroupSettings DEFAULTS = new KafkaGroupSettings(
            Duration.ofMillis(500),
            false,
            false,
            Integer.MAX_VALUE,
            Integer.MAX_VALUE,
            MigrationPolicy.BIDIRECTIONAL,
            4_096,
            Duration.ofMinutes(1));
}
