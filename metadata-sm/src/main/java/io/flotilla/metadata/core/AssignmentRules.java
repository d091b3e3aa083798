package io.flotilla.metadata.core;

import io.flotilla.metadata.BrokerStatus;
import io.flotilla.metadata.Limits;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome.Rejected;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Validates the brokers that an operator names for new partitions. */
public final class AssignmentRules {
    /** The detail that marks a rejection as one of an assignment. */
    public static final String DETAIL = "replica_assignment";

    private AssignmentRules() {}

    /**
     * Returns the first violation, if there is one. No assignments are valid: the cluster then places the partitions.
     *
     * @param firstPartition the number of the first new partition
     * @param count of the new partitions
     */
    static Optional<Rejected> validate(
            MetadataImage image,
            List<List<Integer>> assignments,
            int firstPartition,
            int count,
            int replicationFactor) {
        if (assignments.isEmpty()) {
            return Optional.empty();
        }
        if (!image.supports(Feature.ASSIGNED_REPLICAS)) {
            return Optional.of(
                    Rejections.needs(Feature.ASSIGNED_REPLICAS, "naming the brokers of new partitions", image));
        }
        if (assignments.size() != count) {
            return Optional.of(
                    rejected(count + " new partitions have " + assignments.size() + " assignments; give one for each"));
        }
        for (int index = 0; index < count; index++) {
            Optional<String> fault = faultOf(image, assignments.get(index), replicationFactor);
            if (fault.isPresent()) {
                return Optional.of(
                        rejected("the assignment of partition " + (firstPartition + index) + " " + fault.get()));
            }
        }
        return ReplicaPlacer.in(image)
                .overfilledBy(peersOf(image, assignments))
                .map(peer -> rejected(
                        "broker " + peer.nodeId() + " has no capacity for that many replicas; name other brokers,"
                                + " or raise its replicas.max, which by default follows from its heap"));
    }

    private static Optional<String> faultOf(MetadataImage image, List<Integer> brokers, int replicationFactor) {
        if (brokers.isEmpty() || brokers.size() > Limits.REPLICATION_FACTOR_MAX) {
            return Optional.of("has " + brokers.size() + " brokers; name 1 to " + Limits.REPLICATION_FACTOR_MAX);
        }
        if (Set.copyOf(brokers).size() < brokers.size()
                || !image.brokers().keySet().containsAll(brokers)) {
            return Optional.of(
                    "is " + brokers + "; name brokers of " + image.brokers().keySet() + ", each once");
        }
        if (brokers.size() != replicationFactor) {
            return Optional.of(
                    "has " + brokers.size() + " brokers; name " + replicationFactor + ", as for the other partitions");
        }
        List<BrokerStatus> statuses = brokers.stream()
                .map(id -> image.broker(id).orElseThrow().status())
                .toList();
        if (statuses.stream().anyMatch(BrokerStatus::leaving)) {
            return Optional.of("is " + brokers + ", of which one is being decommissioned; name another");
        }
        return statuses.stream().allMatch(BrokerStatus::isFenced)
                ? Optional.of("is " + brokers + ", which are all fenced; start them, or name others")
                : Optional.empty();
    }

    private static Rejected rejected(String message) {
        return Rejections.invalid(message, Map.of(DETAIL, "invalid"));
    }

    /** @param assignments of registered brokers */
    static List<List<PeerId>> peersOf(MetadataImage image, List<List<Integer>> assignments) {
        return assignments.stream()
                .map(brokers -> brokers.stream()
                        .map(id -> image.broker(id).orElseThrow().peerId())
                        .toList())
                .toList();
    }
}
