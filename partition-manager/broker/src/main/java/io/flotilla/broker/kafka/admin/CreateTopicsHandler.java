package io.flotilla.broker.kafka.admin;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestAuthorizer;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.kafka.data.RequestedPartition;
import io.flotilla.broker.topic.TopicAdmin;
import io.flotilla.metadata.MetadataCommand.CreateTopic;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.Resource;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsResponseData;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Handles CreateTopics. */
public final class CreateTopicsHandler implements Handler<CreateTopicsRequestData> {
    /** The value that requests the broker's default. */
    private static final int BY_DEFAULT = -1;

    private final TopicAdmin topics;
    private final int replicationFactorByDefault;

    public CreateTopicsHandler(TopicAdmin topics, int replicationFactorByDefault) {
        this.topics = topics;
        this.replicationFactorByDefault = replicationFactorByDefault;
    }

    @Override
    public CompletableFuture<Response> handle(CreateTopicsRequestData request, RequestContext context) {
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        List<CompletableFuture<?>> creations = new ArrayList<>();
        List<CreatableTopic> wantedTopics =
                DuplicateNames.filter(request.topics(), CreatableTopic::name, (name, refusal) -> {
                    CreatableTopicResult result = new CreatableTopicResult().setName(name);
                    response.topics().add(result);
                    var unused = fill(result, null, refusal, context.authorizer());
                });
        for (CreatableTopic wanted : wantedTopics) {
            CreatableTopicResult result = new CreatableTopicResult().setName(wanted.name());
            response.topics().add(result);
            creations.add(context.authorizer()
                    .denialOfCreation(wanted.name())
                    .map(denial -> CompletableFuture.<Topic>failedFuture(denial.asFailure()))
                    .orElseGet(() -> create(wanted, request.validateOnly()))
                    .handle((topic, failure) -> fill(result, topic, failure, context.authorizer())));
        }
        return CompletableFuture.allOf(creations.toArray(CompletableFuture[]::new))
                .thenApply(done -> Response.of(response));
    }

    private CompletableFuture<Topic> create(CreatableTopic wanted, boolean onlyPlanned) {
        try {
            CreateTopic command = command(wanted);
            return onlyPlanned
                    ? CompletableFuture.completedFuture(
                            topics.plan(command, outcome -> outcome.resultAs(Result.TopicCreated.class)
                                    .topic()))
                    : topics.create(command);
        } catch (LogException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    private CreateTopic command(CreatableTopic wanted) {
        if (!wanted.assignments().isEmpty()) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "topic '" + wanted.name()
                            + "' names the brokers of its replicas, which the cluster chooses by rack and"
                            + " room; leave the assignment out and give the numbers of partitions and replicas");
        }
        int replicas =
                chosen(wanted.replicationFactor(), ErrorCode.INVALID_REPLICATION_FACTOR, "replicas", wanted.name());
        Map<String, String> config = new HashMap<>();
        for (CreatableTopicConfig setting : wanted.configs()) {
            if (setting.value() == null) {
                throw new Refused(
                        ErrorCode.INVALID_CONFIG,
                        "setting " + setting.name() + " has no value; leave it out to have the default");
            }
            config.put(setting.name(), setting.value());
        }
        return topics.creation(
                UUID.randomUUID(),
                wanted.name(),
                chosen(wanted.numPartitions(), ErrorCode.INVALID_PARTITION_COUNT, "partitions", wanted.name()),
                replicas,
                topics.storable(config, replicas == 0 ? replicationFactorByDefault : replicas));
    }

    /** Returns 0 for the broker's default. */
    private static int chosen(int asked, ErrorCode refusal, String what, String topic) {
        if (asked == 0) {
            throw new Refused(
                    refusal,
                    "topic '" + topic + "' would have 0 " + what + "; ask for 1 or more, or for -1: the default");
        }
        return asked == BY_DEFAULT ? 0 : asked;
    }

    private static @Nullable Void fill(
            CreatableTopicResult result,
            @Nullable Topic topic,
            @Nullable Throwable failure,
            RequestAuthorizer authorizer) {
        if (topic != null && !authorizer.allowsWithoutAudit(Operation.DESCRIBE_CONFIGS, Resource.topic(topic.name()))) {
            result.setTopicId(RequestedPartition.idOf(topic))
                    .setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        } else if (topic != null) {
            result.setTopicId(RequestedPartition.idOf(topic))
                    .setNumPartitions(topic.partitions().size())
                    .setReplicationFactor((short) topic.replicationFactor())
                    .setConfigs(TopicSetting.of(topic).stream()
                            .map(CreateTopicsHandler::toResponse)
                            .toList());
        } else if (failure != null) {
            result.setErrorCode(AdminErrors.of(failure).code()).setErrorMessage(AdminErrors.messageOf(failure));
        }
        return null;
    }

    private static CreatableTopicConfigs toResponse(TopicSetting setting) {
        return new CreatableTopicConfigs()
                .setName(setting.name())
                .setValue(setting.value())
                .setReadOnly(setting.readOnly())
                .setConfigSource(setting.source());
    }
}
