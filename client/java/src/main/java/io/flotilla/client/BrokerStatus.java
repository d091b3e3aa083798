package io.flotilla.client;

import java.util.List;

/** A broker's own report of its state. */
public record BrokerStatus(int brokerId, String clusterId, String version, List<ReplicaDescription> replicas) {
    public BrokerStatus {
        replicas = List.copyOf(replicas);
    }
}
