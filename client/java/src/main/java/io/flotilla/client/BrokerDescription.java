package io.flotilla.client;

import java.time.Instant;

/**
 * A registered broker.
 *
 * @param directoryId identifies its data directory, and changes when that is wiped
 * @param leaderCount the number of partitions that it leads, as far as the responding broker knows
 * @param replicaCount the number of replicas that are assigned to it
 * @param availability whether it takes leadership and replicas
 */
public record BrokerDescription(
        int brokerId,
        BrokerAddress address,
        String rack,
        String directoryId,
        Instant registeredAt,
        int leaderCount,
        int replicaCount,
        BrokerAvailability availability) {}
