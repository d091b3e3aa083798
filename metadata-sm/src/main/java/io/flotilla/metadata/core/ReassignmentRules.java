package io.flotilla.metadata.core;

import io.flotilla.metadata.Limits;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome.Rejected;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.TargetReplicas;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Validates and assigns the target replicas of partition reassignments. A target may name only currently registered
 * peers and peers that already hold the replica; any other could never be reached.
 */
final class ReassignmentRules {
    private ReassignmentRules() {}

    static Optional<Rejected> validate(MetadataImage image, List<TargetReplicas> targets) {
        if (targets.size() > Limits.TARGETS_MAX) {
            return Rejections.refused(
                    targets.size() + " targets in one command; send at most " + Limits.TARGETS_MAX,
                    Map.of("targets", Integer.toString(targets.size())));
        }
        return targets.stream()
                .map(target -> validate(image, target))
                .flatMap(Optional::stream)
                .findFirst();
    }

    static Optional<Rejected> validate(MetadataImage image, TargetReplicas target) {
        int count = target.peers().size();
        if (count < 1 || count > Limits.REPLICATION_FACTOR_MAX) {
            return Rejections.refused(
                    "partition " + target.partition() + " cannot have " + count + " replicas; name 1 to "
                            + Limits.REPLICATION_FACTOR_MAX + " brokers",
                    Map.of("replicas", Integer.toString(count)));
        }
        HashSet<Integer> brokers = new HashSet<>();
        for (PeerId peer : target.peers()) {
            if (!brokers.add(peer.nodeId())) {
                return Rejections.refused(
                        "broker " + peer.nodeId() + " is named twice for partition " + target.partition()
                                + "; two replicas of a partition are never on one broker",
                        Map.of("broker_id", Integer.toString(peer.nodeId())));
            }
            boolean holds = image.partition(target.partition())
                    .filter(known -> known.holders().contains(peer))
                    .isPresent();
            if (!holds && image.brokerOf(peer).isEmpty()) {
                return Optional.of(Rejections.unknownBroker(peer.nodeId()));
            }
        }
        return Optional.empty();
    }

    /**
     * @param image unchanged if no target changes anything
     * @param changed the number of partitions with a new assignment
     */
    record Assigned(MetadataImage image, int changed) {}

    /** Skips the targets of partitions that no longer exist. */
    static Assigned assign(MetadataImage image, List<TargetReplicas> targets) {
        Map<UUID, List<PartitionAssignment>> topics = new HashMap<>();
        int changed = 0;
        for (TargetReplicas target : targets) {
            Optional<Topic> topic = image.topic(target.partition().topicId());
            int partition = target.partition().partition();
            if (topic.isEmpty() || topic.get().partition(partition).isEmpty()) {
                continue;
            }
            List<PartitionAssignment> known =
                    topics.getOrDefault(topic.get().id(), topic.get().partitions());
            PartitionAssignment after = known.get(partition).withTarget(target.peers());
            if (!after.equals(known.get(partition))) {
                topics.computeIfAbsent(topic.get().id(), id -> new ArrayList<>(known))
                        .set(partition, after);
                changed++;
            }
        }
        if (topics.isEmpty()) {
            return new Assigned(image, 0);
        }
        List<Topic> all = new ArrayList<>(topics.size());
        topics.forEach((id, partitions) -> all.add(image.topic(id).orElseThrow().withPartitions(partitions)));
        return new Assigned(image.with(all), changed);
    }

    /**
     * Pins the topics of an operator's targets. If all partitions of a topic are to have the same number of replicas,
     * that becomes its replication factor, since this is how Kafka's users change it.
     *
     * @param assigned the image with the targets
     */
    static MetadataImage pin(MetadataImage before, MetadataImage assigned, List<TargetReplicas> targets) {
        List<Topic> pinned = targets.stream()
                .map(target -> target.partition().topicId())
                .distinct()
                .flatMap(id -> assigned.topic(id).stream())
                .map(ReassignmentRules::pin)
                .filter(topic -> !assigned.topic(topic.id()).equals(Optional.of(topic)))
                .toList();
        return pinned.isEmpty() ? assigned : assigned.with(pinned).asVersionAfter(before);
    }

    private static Topic pin(Topic topic) {
        List<Integer> counts = topic.partitions().stream()
                .map(partition -> partition.wanted().size())
                .distinct()
                .toList();
        return topic.withPinned(true)
                .withReplicationFactor(counts.size() == 1 ? counts.get(0) : topic.replicationFactor());
    }
}
