package io.flotilla.cli.cluster;

import io.flotilla.cli.broker.BrokerViews;
import io.flotilla.client.BrokerDescription;
import io.flotilla.client.BrokerReport;
import io.flotilla.client.BrokerStatus;
import io.flotilla.client.ClusterDescription;
import io.flotilla.client.PartitionDescription;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import io.flotilla.client.TopicDescription;
import io.flotilla.client.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the problems that make a cluster unhealthy. A cluster is healthy when all brokers, including the metadata
 * voters, are in service and have no alarm, every partition has a leader, and all replicas exist and are caught up.
 */
final class ClusterHealth {
    /**
     * How many entries a replica may lag its leader; the same threshold as
     * {@code flotilla_partitions_under_replicated}.
     */
    private static final long LAG_ENTRIES_MAX = 1_000;

    /** How many partitions a problem lists by name; the rest are only counted. */
    private static final int NAMED_MAX = 3;

    private final ClusterDescription cluster;
    private final List<TopicDescription> topics;
    private final Map<Integer, Map<TopicPartition, ReplicaDescription>> replicas = new HashMap<>();

    /**
     * @param topics   all topics
     * @param statuses the status of each broker that responded
     */
    ClusterHealth(ClusterDescription cluster, List<TopicDescription> topics, List<BrokerStatus> statuses) {
        this.cluster = cluster;
        this.topics = topics;
        statuses.forEach(status -> replicas.put(
                status.brokerId(),
                status.replicas().stream()
                        .collect(Collectors.toMap(ReplicaDescription::partition, replica -> replica))));
    }

    /** Returns the first alarm of each broker. They explain the other problems, and are known even if the topics are not. */
    static List<String> alarms(List<BrokerReport> reports) {
        return reports.stream()
                .flatMap(report -> report.alarms().stream()
                        .limit(1)
                        .map(alarm -> "broker " + report.status().brokerId() + " reports " + alarm.kind() + ": "
                                + alarm.message()))
                .toList();
    }

    /** Returns human-readable problems other than the {@link #alarms}. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        cluster.brokers().forEach(broker -> add(problems, broker));
        if (cluster.metadataLeaderBrokerId().isEmpty()) {
            problems.add("the metadata has no leader");
        }
        for (int voter : cluster.metadataVoterBrokerIds()) {
            if (cluster.brokers().stream().noneMatch(broker -> broker.brokerId() == voter)) {
                problems.add("broker " + voter + ", which votes in the metadata, has not joined");
            }
        }
        add(problems, "without a leader", partition -> !hasLeader(partition));
        add(problems, "under-replicated", partition -> hasLeader(partition) && isUnderReplicated(partition));
        long hidden = hiddenReplicas();
        if (hidden > 0) {
            problems.add(
                    hidden + " replicas cannot be checked: their topics are new, or the user lacks Describe on them");
        }
        return problems;
    }

    private void add(List<String> problems, BrokerDescription broker) {
        if (!broker.availability().isInService()) {
            problems.add("broker " + broker.brokerId() + " is " + BrokerViews.availability(broker));
        } else if (!replicas.containsKey(broker.brokerId())) {
            problems.add("broker " + broker.brokerId() + " does not respond");
        }
    }

    private void add(List<String> problems, String what, Predicate<PartitionDescription> isSo) {
        List<String> found = topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(isSo)
                .map(partition -> partition.partition().toString())
                .toList();
        if (!found.isEmpty()) {
            String named = String.join(", ", found.subList(0, Math.min(found.size(), NAMED_MAX)));
            problems.add("partitions " + what + ": " + found.size() + " (" + named
                    + (found.size() > NAMED_MAX ? ", …" : "") + ")");
        }
    }

    /** A broker lists only the topics that the caller may describe. */
    private long hiddenReplicas() {
        return cluster.brokers().stream()
                        .mapToLong(BrokerDescription::replicaCount)
                        .sum()
                - topics.stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .mapToLong(partition -> partition.replicaBrokerIds().size())
                        .sum();
    }

    /**
     * Brokers of release 0.2.0 and earlier return the last reported leader, so the leader's own broker must confirm it.
     */
    private boolean hasLeader(PartitionDescription partition) {
        ReplicaDescription leading = leaderReplica(partition);
        return leading != null && leading.role() == ReplicaRole.LEADER;
    }

    private @Nullable ReplicaDescription leaderReplica(PartitionDescription partition) {
        OptionalInt leader = partition.leaderBrokerId();
        return leader.isEmpty() ? null : replica(leader.getAsInt(), partition.partition());
    }

    private boolean isUnderReplicated(PartitionDescription partition) {
        return partition
                .inSyncBrokerIds()
                .map(inSync -> !inSync.containsAll(partition.replicaBrokerIds())
                        || inSync.size() < partition.targetBrokerIds().size())
                .orElseGet(() -> hasLaggingReplica(partition));
    }

    /** For brokers that do not report in-sync replicas. */
    private boolean hasLaggingReplica(PartitionDescription partition) {
        ReplicaDescription leading = leaderReplica(partition);
        return leading == null
                || partition.replicaBrokerIds().stream()
                        .map(broker -> replica(broker, partition.partition()))
                        .anyMatch(replica -> replica == null
                                || replica.role() == ReplicaRole.FAILED
                                || replica.leaderEpoch() != leading.leaderEpoch()
                                || leading.appliedIndex() - replica.appliedIndex() > LAG_ENTRIES_MAX);
    }

    private @Nullable ReplicaDescription replica(int brokerId, TopicPartition partition) {
        return replicas.getOrDefault(brokerId, Map.of()).get(partition);
    }
}
