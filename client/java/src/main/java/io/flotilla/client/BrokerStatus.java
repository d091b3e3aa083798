package io.flotilla.client;

import java.util.List;
import java.util.Optional;

/**
 * A broker's own report of its state.
 *
 * @param statistics present only from {@link Admin#brokerStatistics}, and not from brokers older than 0.3.0
 * @param alarms with a critical one, the broker may omit its replicas and statistics
 */
public record BrokerStatus(
        int brokerId,
        String clusterId,
        String version,
        List<ReplicaDescription> replicas,
        Optional<BrokerStatistics> statistics,
        List<BrokerAlarm> alarms) {
    public BrokerStatus {
        replicas = List.copyOf(replicas);
        alarms = List.copyOf(alarms);
    }

    /** A report without alarms. */
    public BrokerStatus(
            int brokerId,
            String clusterId,
            String version,
            List<ReplicaDescription> replicas,
            Optional<BrokerStatistics> statistics) {
        this(brokerId, clusterId, version, replicas, statistics, List.of());
    }

    /** A report without statistics. */
    public BrokerStatus(int brokerId, String clusterId, String version, List<ReplicaDescription> replicas) {
        this(brokerId, clusterId, version, replicas, Optional.empty());
    }
}
