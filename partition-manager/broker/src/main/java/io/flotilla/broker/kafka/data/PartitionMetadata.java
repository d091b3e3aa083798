package io.flotilla.broker.kafka.data;

import io.flotilla.broker.health.PartitionStatus;
import io.flotilla.broker.health.ReplicaReports;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * A partition's leader and replicas, in Kafka's terms.
 *
 * @param leader -1 for none
 * @param inSync the ISR: voters that have caught up with the leader, or all live voters if the leader did not report
 * @param offline replicas that are closed or lost, or whose brokers are down
 */
record PartitionMetadata(
        Errors error,
        int leader,
        int leaderEpoch,
        List<Integer> replicas,
        List<Integer> inSync,
        List<Integer> offline) {
    private static final int NO_LEADER = -1;

    /** Returns the metadata of a partition of the topics that were looked up. */
    interface Lookup {
        PartitionMetadata of(String topic, int partition);
    }

    /** @param names of topics that {@code image} has */
    static CompletableFuture<Lookup> lookUp(MetadataImage image, List<String> names, ReplicaReportCache recent) {
        Set<Integer> there =
                KafkaNodes.in(image).stream().map(KafkaNodes.Node::id).collect(Collectors.toUnmodifiableSet());
        List<Topic> topics =
                names.stream().map(name -> image.topic(name).orElseThrow()).toList();
        return recent.of(image, topics).thenApply(reports -> (name, number) -> {
            Topic topic = image.topic(name).orElseThrow();
            PartitionAssignment partition = topic.partitions().get(number);
            PartitionStatus status =
                    PartitionStatus.of(image, topic, partition, reports.getOrDefault(name, ReplicaReports.NONE));
            return of(partition, status, PartitionStatus.voters(image, partition), there);
        });
    }

    /** @param there brokers that clients can reach */
    private static PartitionMetadata of(
            PartitionAssignment partition, PartitionStatus status, List<Integer> voters, Set<Integer> there) {
        List<Integer> replicas = nodesOf(partition.replicas());
        Optional<Integer> leader = status.leader().filter(there::contains);
        return new PartitionMetadata(
                leader.isPresent() ? Errors.NONE : Errors.LEADER_NOT_AVAILABLE,
                leader.orElse(NO_LEADER),
                status.leaderEpoch(),
                replicas,
                status.inSync().orElse(voters).stream().filter(there::contains).toList(),
                replicas.stream()
                        .filter(node -> !there.contains(node) || status.closed().contains(node))
                        .toList());
    }

    private static List<Integer> nodesOf(List<PeerId> peers) {
        return peers.stream().map(PeerId::nodeId).toList();
    }
}
