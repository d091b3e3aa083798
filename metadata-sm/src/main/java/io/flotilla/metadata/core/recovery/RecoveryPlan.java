package io.flotilla.metadata.core.recovery;

import io.flotilla.metadata.DeletedTopic;
import io.flotilla.metadata.Job;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.MetadataVoters;
import io.flotilla.metadata.Operation;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.transaction.TransactionRules;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The metadata with which a cluster continues after it has lost a majority of its metadata voters. Nobody knows how many entries
 * were lost, so each counter skips more than they can have used.
 *
 * @param partitions every partition of the image, and then those that only a broker has
 */
public record RecoveryPlan(MetadataImage image, Transactions transactions, List<PartitionPlan> partitions) {
    static final long VERSIONS_SKIPPED = 1_000_000_000L;
    static final long PRODUCER_IDS_SKIPPED = 1_000_000_000_000L;

    /**
     * @param source the only voter of the new metadata group
     * @param survivors the brokers that respond; all others are fenced
     * @param nowMillis the cluster time
     */
    public static RecoveryPlan of(
            MetadataImage before,
            Transactions transactions,
            PeerId source,
            Set<PeerId> survivors,
            List<SurvivingReplica> replicas,
            long nowMillis) {
        Map<PartitionId, PartitionPlan> plans = plansOf(before, replicas);
        long firstProducerId = Math.addExact(before.nextProducerId(), PRODUCER_IDS_SKIPPED);
        MetadataVoters voters = before.metadataVoters();
        MetadataImage image = MetadataImage.of(
                        before.clusterId(),
                        before.version() + VERSIONS_SKIPPED,
                        before.featureLevel(),
                        firstProducerId + transactions.activeCount(),
                        before.brokers().values().stream()
                                .map(broker -> survivors.contains(broker.peerId())
                                        ? broker
                                        : broker.with(broker.status().fencedSince(nowMillis)))
                                .toList(),
                        before.topics().values().stream()
                                .map(topic -> recovered(topic, plans))
                                .toList(),
                        before.deletedTopics().values().stream()
                                .map(deleted ->
                                        withNewGracePeriod(deleted, recovered(deleted.topic(), plans), nowMillis))
                                .toList(),
                        before.usedIds(),
                        before.operations().stream()
                                .map(operation -> failedIfOverridden(operation, plans, nowMillis))
                                .toList(),
                        // The target is the record of how many voters the group should have.
                        new MetadataVoters(
                                List.of(source), voters.target().isEmpty() ? voters.voters() : voters.target()))
                .withLoadedAccess(before.access())
                .withLoadedSettings(before.settings())
                .withLoadedArchive(before.archive());
        return new RecoveryPlan(
                image, TransactionRules.afterLostEntries(transactions, firstProducerId), List.copyOf(plans.values()));
    }

    private static Map<PartitionId, PartitionPlan> plansOf(MetadataImage image, List<SurvivingReplica> replicas) {
        Map<PartitionId, List<SurvivingReplica>> byPartition = replicas.stream()
                .collect(Collectors.groupingBy(SurvivingReplica::partition, LinkedHashMap::new, Collectors.toList()));
        Map<PartitionId, PartitionPlan> plans = new LinkedHashMap<>();
        for (Topic topic : image.keptTopics().toList()) {
            for (PartitionAssignment assigned : topic.partitions()) {
                PartitionId id = topic.partitionId(assigned.partition());
                plans.put(id, PartitionPlan.of(topic, assigned, byPartition.getOrDefault(id, List.of())));
            }
        }
        byPartition.forEach((id, found) -> {
            if (!plans.containsKey(id) && !image.usedIds().contains(id.topicId())) {
                String topic = image.keptTopic(id.topicId()).map(Topic::name).orElse(Topic.idText(id.topicId()));
                plans.put(
                        id,
                        new PartitionPlan(
                                topic,
                                id,
                                PartitionPlan.Action.QUARANTINE,
                                found.stream().reduce(SurvivingReplica::orNewer)));
            }
        });
        return plans;
    }

    /** A lost entry may have claimed any replica, so none counts as new. */
    private static Topic recovered(Topic topic, Map<PartitionId, PartitionPlan> plans) {
        return topic.withPartitions(topic.partitions().stream()
                .map(assigned -> Objects.requireNonNull(plans.get(topic.partitionId(assigned.partition())))
                        .applyTo(assigned)
                        .withUnclaimed(List.of()))
                .toList());
    }

    /** A lost entry may have restored the topic, so the operator gets the time to do that again. */
    private static DeletedTopic withNewGracePeriod(DeletedTopic deleted, Topic topic, long nowMillis) {
        long graceMillis = Math.min(deleted.purgeAtMillis() - deleted.deletedAtMillis(), Long.MAX_VALUE - nowMillis);
        return new DeletedTopic(
                topic, deleted.deletedAtMillis(), Math.max(deleted.purgeAtMillis(), nowMillis + graceMillis));
    }

    /** A recovered partition has no target, so its move would otherwise end as a success. */
    private static Operation failedIfOverridden(
            Operation operation, Map<PartitionId, PartitionPlan> plans, long nowMillis) {
        PartitionPlan moved =
                operation.isRunning() && operation.job() instanceof Job.Move move ? plans.get(move.partition()) : null;
        return moved != null && moved.action() == PartitionPlan.Action.RECOVER
                ? operation.ended(
                        Operation.State.FAILED, nowMillis, "the cluster was recovered; move the partition again")
                : operation;
    }
}
