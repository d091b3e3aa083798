package io.flotilla.cluster;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.protocol.error.LogException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Waits for the replicas of a topic that is on all brokers, also while it is being written to. */
public final class CatchUpWatcher {
    /** Asking for thousands of replicas more often would slow them down. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final ProcessCluster cluster;
    private final String topic;
    private final Map<Integer, Long> goals = new HashMap<>();
    private long askedNanos = System.nanoTime() - INTERVAL.toNanos();
    private String state = "nothing known";

    private CatchUpWatcher(ProcessCluster cluster, String topic) {
        this.cluster = cluster;
        this.topic = topic;
    }

    /**
     * Waits until every replica has reached the highest high watermark that its partition has now.
     *
     * @throws IllegalStateException if that takes too long
     */
    public static void await(ProcessCluster cluster, String topic, Duration timeout) {
        CatchUpWatcher watcher = new CatchUpWatcher(cluster, topic);
        Awaiting.until(timeout, "all replicas of " + topic + " to catch up", watcher::hasCaughtUp, () -> watcher.state);
    }

    private boolean hasCaughtUp() {
        if (System.nanoTime() - askedNanos < INTERVAL.toNanos()) {
            return false;
        }
        askedNanos = System.nanoTime();
        try {
            List<ReplicaDescription> replicas = replicas();
            if (goals.isEmpty()) {
                replicas.forEach(
                        replica -> goals.merge(replica.partition().partition(), replica.highWatermark(), Math::max));
            }
            long caughtUp = replicas.stream()
                    .filter(replica -> replica.highWatermark()
                            >= goals.getOrDefault(replica.partition().partition(), 0L))
                    .count();
            long all = (long) goals.size() * cluster.brokerIds().size();
            state = caughtUp + " of " + all + " have";
            return all > 0 && caughtUp == all;
        } catch (LogException notServing) {
            state = notServing.toString();
            return false;
        }
    }

    private List<ReplicaDescription> replicas() {
        return cluster.brokerIds().stream()
                .map(id -> cluster.client().admin().describeBroker(BrokerAddress.parse(cluster.address(id))))
                .flatMap(broker -> broker.replicas().stream())
                .filter(replica -> replica.partition().topic().equals(topic))
                .toList();
    }
}
