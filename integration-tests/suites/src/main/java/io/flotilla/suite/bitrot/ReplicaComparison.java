package io.flotilla.suite.bitrot;

import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import io.flotilla.client.TopicDescription;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.SegmentDigests;
import io.flotilla.protocol.error.LogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares one broker's replicas with those of the other brokers while records are being written. */
final class ReplicaComparison {
    /** The state of a replica. */
    enum State {
        /** Active, caught up to where its peers were when the comparison began, and identical to them. */
        SOUND,
        /** Active, but different from its peers or behind them. */
        DIFFERENT,
        /** Not active. */
        CLOSED
    }

    private final ProcessCluster cluster;
    private final int own;
    private final List<Integer> others;
    private final TopicDescription topic;

    ReplicaComparison(ProcessCluster cluster, int own, String topic) {
        this.cluster = cluster;
        this.own = own;
        this.others = cluster.brokerIds().stream().filter(id -> id != own).toList();
        this.topic = cluster.client().admin().describeTopic(topic);
    }

    /** Returns the other brokers' current high watermarks, by partition. */
    Map<Integer, Long> ends() {
        Map<Integer, Long> ends = new HashMap<>();
        for (int id : others) {
            replicasOn(id).forEach((partition, replica) -> ends.merge(partition, replica.highWatermark(), Math::max));
        }
        return ends;
    }

    /** Counts the partitions that the broker leads. */
    long led() {
        return replicasOn(own).values().stream()
                .filter(replica -> replica.role() == ReplicaRole.LEADER)
                .count();
    }

    private Map<Integer, ReplicaDescription> replicasOn(int broker) {
        return cluster.client().admin().describeBroker(broker).replicas().stream()
                .filter(replica -> replica.partition().topic().equals(topic.name()))
                .collect(Collectors.toMap(replica -> replica.partition().partition(), replica -> replica));
    }

    /**
     * Returns the state of each replica.
     *
     * @param ends the high watermarks that a healthy replica must have reached
     * @param bytes whether to compare files even while some replica is behind or closed; if false, all replicas then
     *     count as different
     */
    SortedMap<Integer, State> compare(Map<Integer, Long> ends, boolean bytes) {
        SortedMap<Integer, State> states = new TreeMap<>();
        Map<Integer, ReplicaDescription> replicas = replicasOnOwn();
        for (int partition = 0; partition < topic.partitionCount(); partition++) {
            ReplicaDescription replica = replicas.get(partition);
            if (replica == null || replica.role() == ReplicaRole.FAILED) {
                states.put(partition, State.CLOSED);
            } else {
                boolean behind = replica.highWatermark() < ends.getOrDefault(partition, 0L);
                states.put(partition, behind ? State.DIFFERENT : State.SOUND);
            }
        }
        boolean compare = bytes || states.values().stream().allMatch(state -> state == State.SOUND);
        states.replaceAll((partition, state) ->
                state == State.SOUND && !(compare && isSame(partition)) ? State.DIFFERENT : state);
        return states;
    }

    private Map<Integer, ReplicaDescription> replicasOnOwn() {
        try {
            return replicasOn(own);
        } catch (LogException notServing) {
            return Map.of();
        }
    }

    /** Returns whether the segments equal those of the other brokers, up to the shorter of each pair. */
    private boolean isSame(int partition) {
        try {
            List<Path> mine = segments(own, partition);
            for (int other : others) {
                if (!isSame(mine, segments(other, partition))) {
                    return false;
                }
            }
            return true;
        } catch (IOException changedMeanwhile) {
            return false;
        }
    }

    private static boolean isSame(List<Path> mine, List<Path> theirs) throws IOException {
        int common = Math.min(mine.size(), theirs.size());
        for (int i = 0; i < common; i++) {
            byte[] one = Files.readAllBytes(mine.get(i));
            byte[] two = Files.readAllBytes(theirs.get(i));
            int length = Math.min(one.length, two.length);
            boolean isLast = i == common - 1; // still being written, or just rolled by one of the two
            if (!mine.get(i).getFileName().equals(theirs.get(i).getFileName())
                    || (!isLast && one.length != two.length)
                    || !Arrays.equals(one, 0, length, two, 0, length)) {
                return false;
            }
        }
        return common > 0;
    }

    private List<Path> segments(int broker, int partition) throws IOException {
        return SegmentDigests.segments(cluster.dataDirectory(broker), topic, partition);
    }
}
