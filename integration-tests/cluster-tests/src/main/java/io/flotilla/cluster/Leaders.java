package io.flotilla.cluster;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import io.flotilla.protocol.error.LogException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds partition leaders by asking each running broker about its own replicas, so that the result does not depend on
 * possibly stale metadata. Brokers that are paused or do not respond are ignored.
 */
public final class Leaders {
    private final ProcessCluster cluster;

    Leaders(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the leader of a partition, or empty if it has none. */
    public OptionalInt of(String topic, int partition) {
        Integer leader = of(topic).get(partition);
        return leader == null ? OptionalInt.empty() : OptionalInt.of(leader);
    }

    /**
     * Returns the leader of each partition that has one. If two brokers claim a partition, the higher leader epoch
     * wins.
     */
    public SortedMap<Integer, Integer> of(String topic) {
        SortedMap<Integer, Integer> leaders = new TreeMap<>();
        Map<Integer, Integer> epochs = new HashMap<>();
        for (int id : cluster.respondingIds()) {
            for (ReplicaDescription replica : replicasOn(id)) {
                int partition = replica.partition().partition();
                if (replica.partition().topic().equals(topic)
                        && replica.role() == ReplicaRole.LEADER
                        && replica.leaderEpoch() > epochs.getOrDefault(partition, -1)) {
                    epochs.put(partition, replica.leaderEpoch());
                    leaders.put(partition, id);
                }
            }
        }
        return leaders;
    }

    /**
     * Waits until every partition of a topic has a leader, and returns them by partition.
     *
     * @throws IllegalStateException if one has none in time
     */
    public SortedMap<Integer, Integer> await(String topic, int partitionCount, Duration timeout) {
        SortedMap<Integer, Integer> found = new TreeMap<>();
        Awaiting.until(
                timeout,
                "leaders of all " + partitionCount + " partitions of " + topic,
                () -> {
                    found.clear();
                    found.putAll(of(topic));
                    return found.size() == partitionCount;
                },
                () -> "leaders by partition are " + found);
        return found;
    }

    /** Counts the partitions of a topic that each broker leads, including brokers that lead none. */
    public SortedMap<Integer, Integer> counts(String topic) {
        SortedMap<Integer, Integer> counts = new TreeMap<>();
        cluster.brokerIds().forEach(id -> counts.put(id, 0));
        of(topic).values().forEach(leader -> counts.merge(leader, 1, Integer::sum));
        return counts;
    }

    /**
     * Returns the broker that leads the most partitions of a topic. A tie goes to the lowest id.
     *
     * @throws IllegalStateException if no partition has a leader
     */
    public int busiest(String topic) {
        return busiest(of(topic));
    }

    /**
     * Returns the broker that occurs most often in a map from partition to leader.
     *
     * @throws IllegalStateException if the map is empty
     */
    public static int busiest(Map<Integer, Integer> leaders) {
        return leaders.values().stream()
                .collect(Collectors.groupingBy(leader -> leader, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.<Integer, Long>comparingByValue()
                        .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
                .map(Map.Entry::getKey)
                .orElseThrow(() -> new IllegalStateException("no partition has a leader"));
    }

    private List<ReplicaDescription> replicasOn(int id) {
        try {
            return cluster.client()
                    .admin()
                    .describeBroker(BrokerAddress.parse(cluster.address(id)))
                    .replicas();
        } catch (LogException notServing) {
            return List.of();
        }
    }
}
