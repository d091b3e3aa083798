package io.flotilla.client;

import java.util.List;
import java.util.Optional;

/**
 * A broker's own report of its state. A broker with a critical alarm may omit its replicas and statistics; {@link
 * Admin#brokerReport} also returns the alarms.
 *
 * @param statistics present only from {@link Admin#brokerStatistics}, and not from brokers older than 0.3.0
 */
public record BrokerStatus(
        int brokerId,
        String clusterId,
        String version,
        List<ReplicaDescription> replicas,
        Optional<BrokerStatistics> statistics) {
    public BrokerStatus {
        replicas = List.copyOf(replicas);
    }

    /** A report without statistics. */
    public BrokerStatus(int brokerId, String clusterId, String version, List<ReplicaDescription> replicas) {
        this(brokerId, clusterId, version, replicas, Optional.empty());
    }
}
