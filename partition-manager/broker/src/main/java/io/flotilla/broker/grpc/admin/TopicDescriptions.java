package io.flotilla.broker.grpc.admin;

import io.flotilla.broker.health.PartitionStatus;
import io.flotilla.broker.health.ReplicaReports;
import io.flotilla.broker.health.ReplicaState;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.TopicConfig;
import io.flotilla.metadata.setting.TopicSetting.Listing;
import io.flotilla.protocol.v1.BrokerEndpoint;
import io.flotilla.protocol.v1.InSyncReplicas;
import io.flotilla.protocol.v1.PartitionDescription;
import io.flotilla.protocol.v1.TopicDescription;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Builds topic descriptions from the metadata, corrected by what the replicas report. */
public final class TopicDescriptions {
    private final int self;
    private final Function<PartitionId, Optional<Partition>> replicas;

    public TopicDescriptions(int self, Function<PartitionId, Optional<Partition>> replicas) {
        this.self = self;
        this.replicas = replicas;
    }

    static BrokerEndpoint endpoint(BrokerRegistration broker) {
        return BrokerEndpoint.newBuilder()
                .setBrokerId(broker.id())
                .setHost(broker.grpc().host())
                .setPort(broker.grpc().port())
                .build();
    }

    /**
     * Describes a topic from the metadata and this broker's replicas, which is enough to route requests. It names the last recorded
     * leader if it knows no better one: this broker may be cut off, and clients turn to another broker only after a request to the
     * named leader has failed.
     */
    TopicDescription describe(Topic topic, MetadataImage image) {
        Map<PartitionId, ReplicaState> states = new HashMap<>();
        for (PartitionAssignment assignment : topic.partitions()) {
            replicas.apply(topic.partitionId(assignment.partition()))
                    .ifPresent(replica -> states.put(replica.id(), ReplicaState.of(replica, Optional.empty())));
        }
        TopicDescription.Builder description =
                describe(topic, image, new ReplicaReports(Map.of(self, states), Set.of())).toBuilder();
        for (PartitionDescription.Builder partition : description.getPartitionsBuilderList()) {
            partition.clearInSync();
            if (!partition.hasLeaderBrokerId()) {
                topic.partitions().get(partition.getPartition()).leader().ifPresent(partition::setLeaderBrokerId);
            }
        }
        return description.build();
    }

    static TopicDescription describe(Topic topic, MetadataImage image, ReplicaReports reports) {
        TopicDescription.Builder description = TopicDescription.newBuilder()
                .setName(topic.name())
                .setTopicId(topic.idText())
                .setReplicationFactor(topic.replicationFactor())
                .putAllDefaults(defaultsOf(topic));
        topic.effectiveConfig().forEach((key, value) -> {
            if (topic.layers().isInherited(key)) {
                description.putDefaults(key, value);
            } else {
                description.putConfig(key, value);
            }
        });
        topic.partitions()
                .forEach(assignment -> description.addPartitions(
                        describe(assignment, PartitionStatus.of(image, topic, assignment, reports))));
        return description.build();
    }

    private static Map<String, String> defaultsOf(Topic topic) {
        Map<String, String> defaults = new TreeMap<>();
        TopicConfig.all()
                .filter(setting -> setting.listing() == Listing.ALL_CLIENTS
                        || (setting.listing() == Listing.IF_COMPACTED && topic.isCompacted()))
                .filter(setting -> !topic.effectiveConfig().containsKey(setting.key()))
                .forEach(setting -> defaults.put(setting.key(), topic.builtInDefault(setting)));
        return defaults;
    }

    private static PartitionDescription describe(PartitionAssignment assignment, PartitionStatus status) {
        PartitionDescription.Builder description = PartitionDescription.newBuilder()
                .setPartition(assignment.partition())
                .setLeaderEpoch(status.leaderEpoch());
        assignment.replicas().forEach(replica -> description.addReplicaBrokerIds(replica.nodeId()));
        status.leader().ifPresent(description::setLeaderBrokerId);
        if (assignment.isMoving()) {
            description
                    .addAllTargetBrokerIds(OperationDescriptions.brokerIds(assignment.target()))
                    .addAllVoterBrokerIds(OperationDescriptions.brokerIds(assignment.voters()));
        }
        status.logStartOffset().ifPresent(description::setLogStartOffset);
        status.highWatermark().ifPresent(description::setHighWatermark);
        status.inSync()
                .ifPresent(brokers ->
                        description.setInSync(InSyncReplicas.newBuilder().addAllBrokerIds(brokers)));
        return description.build();
    }
}
