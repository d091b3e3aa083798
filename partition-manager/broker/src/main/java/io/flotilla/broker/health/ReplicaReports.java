package io.flotilla.broker.health;

import io.flotilla.raftlog.partition.PartitionId;
import java.util.Map;
import java.util.Set;

/**
 * What brokers reported about their replicas of some topics. Nothing is known about a broker that is in neither collection: it
 * was not asked, or its release does not report.
 *
 * @param byBroker by broker id; a replica that is absent from its broker's report does not exist
 * @param unreachable brokers that are fenced or did not respond
 */
public record ReplicaReports(Map<Integer, Map<PartitionId, ReplicaState>> byBroker, Set<Integer> unreachable) {
    public static final ReplicaReports NONE = new ReplicaReports(Map.of(), Set.of());
}
