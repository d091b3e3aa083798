package io.flotilla.broker.kafka.admin;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.access.Operation;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.thirdparty.kafka.common.message.DescribeConfigsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.flotilla.thirdparty.kafka.common.message.DescribeConfigsResponseData;
import io.flotilla.thirdparty.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.flotilla.thirdparty.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.flotilla.thirdparty.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import io.flotilla.thirdparty.kafka.common.message.ListConfigResourcesRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListConfigResourcesResponseData;
import io.flotilla.thirdparty.kafka.common.message.ListConfigResourcesResponseData.ConfigResource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Handles DescribeConfigs and ListConfigResources. For a broker it returns the settings that are topic defaults. */
public final class DescribeConfigsHandler implements Handler<DescribeConfigsRequestData> {
    private static final byte FROM_BROKERS_FILE = 4;
    private static final byte TEXT = 2;

    private final int self;
    private final ClusterMetadata metadata;
    private final Map<String, String> ownSettings;

    /** @param ownSettings of this broker, by name */
    public DescribeConfigsHandler(int self, ClusterMetadata metadata, Map<String, String> ownSettings) {
        this.self = self;
        this.metadata = metadata;
        this.ownSettings = Map.copyOf(ownSettings);
    }

    @Override
    public CompletableFuture<Response> handle(DescribeConfigsRequestData request, RequestContext context) {
        DescribeConfigsResponseData response = new DescribeConfigsResponseData();
        for (DescribeConfigsResource resource : request.resources()) {
            DescribeConfigsResult result = new DescribeConfigsResult()
                    .setResourceType(resource.resourceType())
                    .setResourceName(resource.resourceName());
            try {
                ConfigResources.require(
                        context.authorizer(),
                        Operation.DESCRIBE_CONFIGS,
                        resource.resourceType(),
                        resource.resourceName());
                List<String> keys = resource.configurationKeys();
                Predicate<DescribeConfigsResourceResult> isAsked =
                        setting -> keys == null || keys.isEmpty() || keys.contains(setting.name());
                result.setConfigs(settingsOf(resource).stream().filter(isAsked).toList());
                if (request.includeSynonyms()) {
                    result.configs().forEach(setting -> setting.setSynonyms(List.of(source(setting))));
                }
            } catch (LogException refused) {
                result.setErrorCode(AdminErrors.of(refused).code()).setErrorMessage(refused.getMessage());
            }
            response.results().add(result);
        }
        return CompletableFuture.completedFuture(Response.of(response));
    }

    /** Lists the resources that have settings. Version 0 asks only for client metrics, of which there are none. */
    public CompletableFuture<Response> list(ListConfigResourcesRequestData request, RequestContext context) {
        ListConfigResourcesResponseData response = new ListConfigResourcesResponseData();
        boolean all = context.version() > 0 && request.resourceTypes().isEmpty();
        if (all || request.resourceTypes().contains(ConfigResources.BROKER)) {
            metadata.image().brokers().keySet().forEach(id -> response.configResources()
                    .add(new ConfigResource()
                            .setResourceType(ConfigResources.BROKER)
                            .setResourceName(id.toString())));
        }
        if (all || request.resourceTypes().contains(ConfigResources.TOPIC)) {
            metadata.image().topics().values().forEach(topic -> response.configResources()
                    .add(new ConfigResource()
                            .setResourceType(ConfigResources.TOPIC)
                            .setResourceName(topic.name())));
        }
        return CompletableFuture.completedFuture(Response.of(response));
    }

    /** A value has exactly one source, so its only synonym is itself. */
    private static DescribeConfigsSynonym source(DescribeConfigsResourceResult setting) {
        return new DescribeConfigsSynonym()
                .setName(setting.name())
                .setValue(setting.value())
                .setSource(setting.configSource());
    }

    private List<DescribeConfigsResourceResult> settingsOf(DescribeConfigsResource resource) {
        String name = resource.resourceName();
        if (resource.resourceType() == ConfigResources.TOPIC) {
            return TopicSetting.of(PartitionName.topicIn(metadata.image(), name)).stream()
                    .map(DescribeConfigsHandler::toResponse)
                    .toList();
        }
        if (resource.resourceType() != ConfigResources.BROKER) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST, "settings are those of topics and of brokers; ask for one of them");
        }
        if (name.isEmpty()) { // dynamic cluster-wide defaults do not exist here
            return List.of();
        }
        if (!name.equals(Integer.toString(self))) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "this is broker " + self + " and tells its own settings; ask broker '" + name + "' itself");
        }
        return ownSettings.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(setting -> new DescribeConfigsResourceResult()
                        .setName(setting.getKey())
                        .setValue(setting.getValue())
                        .setReadOnly(true)
                        .setConfigSource(FROM_BROKERS_FILE)
                        .setConfigType(TEXT))
                .toList();
    }

    private static DescribeConfigsResourceResult toResponse(TopicSetting setting) {
        return new DescribeConfigsResourceResult()
                .setName(setting.name())
                .setValue(setting.value())
                .setReadOnly(setting.readOnly())
                .setConfigSource(setting.source())
                .setConfigType(setting.type());
    }
}
