package io.flotilla.suite.pairs;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.RoleResolver;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.client.PartitionDescription;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import io.flotilla.client.TopicDescription;
import io.flotilla.client.TopicPartition;
import io.flotilla.cluster.LogTail;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.SegmentDigests;
import io.flotilla.raftlog.partition.PartitionId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Observes partitions from outside, through the admin API, the brokers' logs and their data directories.
 *
 * <p>Threading: thread-safe.
 */
final class ClusterProbe {
    private static final List<String> MARKERS = List.of("purged the Raft log", "compacted directory", "Damaged");

    private final ProcessCluster cluster;
    private final RoleResolver roleResolver;
    private final Map<String, TopicDescription> topics = new HashMap<>();
    private final Map<Integer, LogTail> tails = new TreeMap<>();
    private final List<Line> lines = new ArrayList<>();

    private record Line(int broker, String text) {}

    ClusterProbe(FaultContext faultContext, List<String> topicNames) {
        this.cluster = faultContext.cluster();
        this.roleResolver = faultContext.roles();
        topicNames.forEach(name -> topics.put(name, cluster.client().admin().describeTopic(name)));
        cluster.brokerIds().forEach(id -> tails.put(id, cluster.log(id).tailFromNow()));
    }

    PartitionDescription describe(PartitionName place) {
        return cluster.client()
                .admin()
                .describeTopic(place.topic())
                .partitions()
                .get(place.partition());
    }

    /** Whether the Raft log was purged on each of the brokers. */
    boolean isPurged(PartitionName place, List<Integer> brokers) {
        return haveLogged(brokers, "purged the Raft log group=" + idOf(place).groupId());
    }

    boolean isCompacted(PartitionName place, List<Integer> brokers) {
        return haveLogged(brokers, idOf(place) + " number=");
    }

    /** Whether the partition has a second segment on each of the brokers. */
    boolean hasRolled(PartitionName place, List<Integer> brokers) {
        try {
            for (int broker : brokers) {
                if (SegmentDigests.segments(cluster.dataDirectory(broker), topicOf(place), place.partition())
                                .size()
                        < 2) {
                    return false;
                }
            }
            return true;
        } catch (IOException failure) {
            throw new FaultException("cannot list the segments of " + place, failure);
        }
    }

    /**
     * Returns the first log line in which each broker reports damaged files. A repair from other brokers would
     * otherwise hide the damage.
     */
    List<String> damageReports() {
        Map<Integer, String> first = new TreeMap<>();
        lines().stream()
                .filter(line -> line.text().contains("Damaged"))
                .forEach(line -> first.putIfAbsent(line.broker(), "broker " + line.broker() + ": " + line.text()));
        return List.copyOf(first.values());
    }

    /** Names each assigned replica that is neither leader nor follower, and each partition without a leader. */
    List<String> unavailable(Map<PartitionName, List<Integer>> assignment) {
        Map<Integer, List<ReplicaDescription>> replicas = new HashMap<>();
        cluster.brokerIds().forEach(id -> replicas.put(id, roleResolver.replicas(id)));
        List<String> problems = new ArrayList<>();
        assignment.forEach((place, brokers) -> {
            TopicPartition partition = new TopicPartition(place.topic(), place.partition());
            boolean led = false;
            for (int broker : brokers) {
                ReplicaRole role = replicas.getOrDefault(broker, List.of()).stream()
                        .filter(replica -> replica.partition().equals(partition))
                        .map(ReplicaDescription::role)
                        .findAny()
                        .orElse(ReplicaRole.UNKNOWN);
                led |= role == ReplicaRole.LEADER;
                if (role != ReplicaRole.LEADER && role != ReplicaRole.FOLLOWER) {
                    problems.add(place + " is " + role + " on broker " + broker);
                }
            }
            if (!led) {
                problems.add(place + " has no leader");
            }
        });
        return problems;
    }

    private boolean haveLogged(List<Integer> brokers, String text) {
        return lines().stream()
                .filter(line -> line.text().contains(text))
                .map(Line::broker)
                .toList()
                .containsAll(brokers);
    }

    private synchronized List<Line> lines() {
        tails.forEach((broker, tail) -> tail.newLines().stream()
                .filter(text -> MARKERS.stream().anyMatch(text::contains))
                .forEach(text -> lines.add(new Line(broker, text))));
        return List.copyOf(lines);
    }

    private TopicDescription topicOf(PartitionName place) {
        return Objects.requireNonNull(topics.get(place.topic()));
    }

    private PartitionId idOf(PartitionName place) {
        String digits = topicOf(place).topicId().replace("-", "");
        UUID topicId =
                new UUID(HexFormat.fromHexDigitsToLong(digits, 0, 16), HexFormat.fromHexDigitsToLong(digits, 16, 32));
        return new PartitionId(topicId, place.partition());
    }
}
