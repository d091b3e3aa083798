package io.flotilla.broker.kafka.admin;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestAuthorizer;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.broker.topic.TopicAdmin;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.MetadataCommand.AlterTopicConfig;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.TextSetting;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.TopicConfig;
import io.flotilla.metadata.access.Operation;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.thirdparty.kafka.common.message.AlterConfigsRequestData;
import io.flotilla.thirdparty.kafka.common.message.AlterConfigsResponseData;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsResponseData;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Handles IncrementalAlterConfigs and AlterConfigs for topics. Deleting a setting that the topic does not have is not an error,
 * because mirroring tools delete all of them.
 */
public final class AlterConfigsHandler implements Handler<IncrementalAlterConfigsRequestData> {
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte APPEND = 2;
    private static final byte SUBTRACT = 3;

    private final ClusterMetadata metadata;
    private final TopicAdmin topics;

    public AlterConfigsHandler(ClusterMetadata metadata, TopicAdmin topics) {
        this.metadata = metadata;
        this.topics = topics;
    }

    @Override
    public CompletableFuture<Response> handle(IncrementalAlterConfigsRequestData request, RequestContext context) {
        IncrementalAlterConfigsResponseData response = new IncrementalAlterConfigsResponseData();
        List<CompletableFuture<?>> changes = new ArrayList<>();
        for (AlterConfigsResource resource : request.resources()) {
            AlterConfigsResourceResponse result = new AlterConfigsResourceResponse()
                    .setResourceType(resource.resourceType())
                    .setResourceName(resource.resourceName());
            response.responses().add(result);
            changes.add(alter(resource, request.validateOnly(), context.authorizer())
                    .handle((changed, failure) -> fill(result, failure)));
        }
        return CompletableFuture.allOf(changes.toArray(CompletableFuture[]::new))
                .thenApply(done -> Response.of(response));
    }

    /** Handles the older AlterConfigs, which replaces all settings of a topic. */
    public CompletableFuture<Response> replace(AlterConfigsRequestData request, RequestContext context) {
        AlterConfigsResponseData response = new AlterConfigsResponseData();
        List<CompletableFuture<?>> changes = new ArrayList<>();
        for (AlterConfigsRequestData.AlterConfigsResource whole : request.resources()) {
            var result = new AlterConfigsResponseData.AlterConfigsResourceResponse()
                    .setResourceType(whole.resourceType())
                    .setResourceName(whole.resourceName());
            response.responses().add(result);
            changes.add(alter(differences(whole), request.validateOnly(), context.authorizer())
                    .handle((changed, failure) -> failure == null
                            ? result
                            : result.setErrorCode(AdminErrors.of(failure).code())
                                    .setErrorMessage(AdminErrors.messageOf(failure))));
        }
        return CompletableFuture.allOf(changes.toArray(CompletableFuture[]::new))
                .thenApply(done -> Response.of(response));
    }

    private AlterConfigsResource differences(AlterConfigsRequestData.AlterConfigsResource whole) {
        AlterConfigsResource changes =
                new AlterConfigsResource().setResourceType(whole.resourceType()).setResourceName(whole.resourceName());
        whole.configs().forEach(setting -> changes.configs()
                .add(new AlterableConfig()
                        .setName(setting.name())
                        .setConfigOperation(SET)
                        .setValue(setting.value())));
        metadata.image().topic(whole.resourceName()).stream()
                .flatMap(topic -> topic.config().keySet().stream())
                .filter(name -> whole.configs().find(name) == null && !name.equals(TopicConfig.SEGMENT_BYTES.key()))
                .forEach(name -> changes.configs()
                        .add(new AlterableConfig().setName(name).setConfigOperation(DELETE)));
        return changes;
    }

    private CompletableFuture<?> alter(
            AlterConfigsResource resource, boolean onlyPlanned, RequestAuthorizer authorizer) {
        try {
            ConfigResources.require(
                    authorizer, Operation.ALTER_CONFIGS, resource.resourceType(), resource.resourceName());
            if (resource.resourceType() == ConfigResources.BROKER
                    && resource.configs().stream().allMatch(change -> change.configOperation() == DELETE)) {
                return CompletableFuture.completedFuture(resource); // Kafka's tool does this after each reassignment
            }
            if (resource.resourceType() != ConfigResources.TOPIC) {
                throw new Refused(
                        ErrorCode.INVALID_REQUEST,
                        "only topics' settings change while brokers run; change the broker's file and start it again");
            }
            Topic topic = PartitionName.topicIn(metadata.image(), resource.resourceName());
            AlterTopicConfig command = command(topic, resource);
            if (command.set().isEmpty() && command.remove().isEmpty()) { // nothing changes
                return CompletableFuture.completedFuture(topic);
            }
            return onlyPlanned
                    ? CompletableFuture.completedFuture(topics.plan(command, AlterConfigsHandler::altered))
                    : topics.change(command, AlterConfigsHandler::altered);
        } catch (LogException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    private AlterTopicConfig command(Topic topic, AlterConfigsResource resource) {
        Map<String, String> set = new HashMap<>();
        Set<String> unset = new HashSet<>();
        for (AlterableConfig change : resource.configs()) {
            if (change.configOperation() == SET && change.value() != null) {
                set.put(change.name(), change.value());
            } else if (change.configOperation() == DELETE) {
                unset.add(change.name());
            } else {
                set.put(change.name(), changedList(topic, set, change));
            }
        }
        unset.removeIf(name -> !TopicConfig.exists(name, metadata.image().featureLevel()));
        return topics.alteration(topic.name(), topics.storable(set, topic.replicationFactor()), unset);
    }

    private static String changedList(Topic topic, Map<String, String> set, AlterableConfig change) {
        byte operation = change.configOperation();
        TextSetting list = TextSetting.ofKey(change.name())
                .filter(setting -> setting.type() == TextSetting.Type.LIST
                        && change.value() != null
                        && (operation == APPEND || operation == SUBTRACT))
                .orElseThrow(() -> new Refused(
                        ErrorCode.INVALID_CONFIG,
                        change.name() + " is no list to add to or to take from, or has no value; set or delete it"));
        Set<String> items =
                new LinkedHashSet<>(TextSetting.itemsOf(set.getOrDefault(list.key(), list.in(topic.config()))));
        TextSetting.itemsOf(list.normalize(change.value())).forEach(operation == APPEND ? items::add : items::remove);
        return String.join(",", items);
    }

    private static Topic altered(Outcome outcome) {
        return outcome.resultAs(Result.TopicConfigAltered.class).topic();
    }

    private static @Nullable Void fill(AlterConfigsResourceResponse result, @Nullable Throwable failure) {
        if (failure != null) {
            result.setErrorCode(AdminErrors.of(failure).code()).setErrorMessage(AdminErrors.messageOf(failure));
        }
        return null;
    }
}
