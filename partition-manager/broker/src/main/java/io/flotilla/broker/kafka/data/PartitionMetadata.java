package io.flotilla.broker.kafka.data;

import io.flotilla.broker.health.PartitionStatus;
import io.flotilla.broker.kafka.ListenerName;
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
import java.util.stream.Stream;

/**
 * A partition's leader and replicas, in Kafka's terms.
 *
 * @param leader -1 for none
 * @param replicas during a reassignment the target, and then the replicas that leave
 * @param inSync the ISR: voters that have caught up with the leader, or all live voters if the leader did not report
 * @param offline replicas that are closed or lost, or whose brokers are down or lack the listener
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
    static CompletableFuture<Lookup> lookUp(
            MetadataImage image, List<String> names, ReplicaReportCache recent, ListenerName listener) {
        Set<Integer> reachable = KafkaNodes.in(image, listener).stream()
                .map(KafkaNodes.Node::id)
                .collect(Collectors.toUnmodifiableSet());
        List<Topic> topics =
                names.stream().map(name -> image.topic(name).orElseThrow()).toList();
        return recent.byPartition(image, topics).thenApply(reports -> (name, number) -> {
            Topic topic = image.topic(name).orElseThrow();
            PartitionAssignment partition = topic.partitions().get(number);
            PartitionStatus status = PartitionStatus.of(image, topic, partition, reports.of(name, partition));
            return of(image, partition, status, reachable);
        });
    }

    /** @param reachable live brokers that have the client's listener */
    private static PartitionMetadata of(
            MetadataImage image, PartitionAssignment partition, PartitionStatus status, Set<Integer> reachable) {
        List<Integer> replicas = Stream.concat(partition.target().stream(), partition.replicas().stream())
                .map(PeerId::nodeId)
                .distinct()
                .toList();
        Optional<Integer> leader = status.leader().filter(broker -> isLive(image, broker));
        return new PartitionMetadata(
                leader.map(broker -> reachable.contains(broker) ? Errors.NONE : Errors.LISTENER_NOT_FOUND)
                        .orElse(Errors.LEADER_NOT_AVAILABLE),
                leader.filter(reachable::contains).orElse(NO_LEADER),
                status.leaderEpoch(),
                replicas,
                status.inSync().orElseGet(() -> PartitionStatus.voters(image, partition)).stream()
                        .filter(broker -> isLive(image, broker))
                        .toList(),
                replicas.stream()
                        .filter(node ->
                                !reachable.contains(node) || status.closed().contains(node))
                        .toList());
    }

    /** Returns the form of Metadata version 0, which has no list of offline replicas and reports them by an error. */
    PartitionMetadata withoutOffline() {
        return new PartitionMetadata(
                error == Errors.NONE && !offline.isEmpty() ? Errors.REPLICA_NOT_AVAILABLE : error,
                leader,
                leaderEpoch,
                replicas.stream().filter(node -> !offline.contains(node)).toList(),
                inSync.stream().filter(node -> !offline.contains(node)).toList(),
                List.of());
    }

    private static boolean isLive(MetadataImage image, int broker) {
        return image.broker(broker).filter(known -> !known.status().isFenced()).isPresent();
    }
}
