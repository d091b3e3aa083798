package io.flotilla.broker.grpc.admin;

import io.flotilla.broker.config.BrokerConfig.TopicDefaults;
import io.flotilla.broker.grpc.wire.WireIds;
import io.flotilla.broker.topic.TopicAdmin;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.DeletedTopic;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataCommand.AddPartitions;
import io.flotilla.metadata.MetadataCommand.AlterTopicConfig;
import io.flotilla.metadata.MetadataCommand.CreateTopic;
import io.flotilla.metadata.MetadataCommand.Idempotent;
import io.flotilla.metadata.MetadataCommand.UndeleteTopic;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.v1.AddPartitionsRequest;
import io.flotilla.protocol.v1.AlterTopicConfigRequest;
import io.flotilla.protocol.v1.CreateTopicRequest;
import io.flotilla.protocol.v1.DeleteTopicRequest;
import io.flotilla.protocol.v1.PlanTopicChangeRequest;
import io.flotilla.protocol.v1.UndeleteTopicRequest;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Converts gRPC requests that change topics into commands, which {@link TopicAdmin} completes and submits.
 *
 * <p>Threading: every method may be called by any thread and returns at once.
 */
public final class TopicChanges {
    private final ClusterMetadata metadata;
    private final TopicAdmin admin;

    /**
     * @param self this broker's id
     * @param clock stamps commands
     */
    public TopicChanges(int self, ClusterMetadata metadata, TopicDefaults defaults, Clock clock, Executor executor) {
        this.metadata = metadata;
        this.admin = new TopicAdmin(self, metadata, defaults, clock, executor);
    }

    CompletableFuture<Topic> create(CreateTopicRequest request) {
        return admin.create(creation(request));
    }

    private CreateTopic creation(CreateTopicRequest request) {
        return admin.creation(
                WireIds.request(request.getRequestId()).orElseGet(UUID::randomUUID),
                request.getName(),
                request.getPartitionCount(),
                request.getReplicationFactor(),
                request.getConfigMap());
    }

    /**
     * Predicts the topic after a change, using this broker's image.
     *
     * @throws io.flotilla.protocol.error.LogException why the change would be refused
     */
    Topic plan(PlanTopicChangeRequest request) {
        return switch (request.getChangeCase()) {
            case CREATE -> admin.plan(creation(request.getCreate()), TopicChanges::created);
            case ADD_PARTITIONS -> admin.plan(addition(request.getAddPartitions()), TopicChanges::grown);
            case ALTER_CONFIG -> admin.plan(alteration(request.getAlterConfig()), TopicChanges::altered);
            case CHANGE_NOT_SET ->
                throw new Refused(ErrorCode.INVALID_REQUEST, "the call names no change; a newer broker may know it");
        };
    }

    private static Topic created(Outcome outcome) {
        return outcome.resultAs(Result.TopicCreated.class).topic();
    }

    private static Topic grown(Outcome outcome) {
        return outcome.resultAs(Result.PartitionsAdded.class).topic();
    }

    private static Topic altered(Outcome outcome) {
        return outcome.resultAs(Result.TopicConfigAltered.class).topic();
    }

    CompletableFuture<Topic> addPartitions(AddPartitionsRequest request) {
        return admin.change(once(request.getRequestId(), addition(request)), TopicChanges::grown);
    }

    private static AddPartitions addition(AddPartitionsRequest request) {
        return new AddPartitions(request.getTopic(), request.getNewTotalCount());
    }

    CompletableFuture<Topic> alterConfig(AlterTopicConfigRequest request) {
        return admin.change(once(request.getRequestId(), alteration(request)), TopicChanges::altered);
    }

    private AlterTopicConfig alteration(AlterTopicConfigRequest request) {
        return admin.alteration(request.getTopic(), request.getSetMap(), Set.copyOf(request.getUnsetList()));
    }

    /** The result says until when the topic can be undeleted. */
    CompletableFuture<Result.TopicDeleted> delete(DeleteTopicRequest request) {
        return admin.delete(once(request.getRequestId(), admin.deletion(request.getName(), request.getNow())));
    }

    CompletableFuture<Topic> undelete(UndeleteTopicRequest request) {
        return admin.change(
                once(request.getRequestId(), new UndeleteTopic(idWhereKnown(request.getNameOrId()))),
                outcome -> outcome.resultAs(Result.TopicUndeleted.class).topic());
    }

    /** Prefers the topic's id, which makes the command idempotent. */
    private String idWhereKnown(String nameOrId) {
        List<Topic> ofThatName = metadata.image().deletedTopics().values().stream()
                .map(DeletedTopic::topic)
                .filter(topic -> topic.name().equals(nameOrId))
                .toList();
        return ofThatName.size() == 1 ? ofThatName.get(0).idText() : nameOrId;
    }

    /** Makes the command idempotent if the caller sent a request id. */
    private static MetadataCommand once(String requestId, MetadataCommand change) {
        return WireIds.request(requestId)
                .<MetadataCommand>map(id -> new Idempotent(id, change))
                .orElse(change);
    }
}
