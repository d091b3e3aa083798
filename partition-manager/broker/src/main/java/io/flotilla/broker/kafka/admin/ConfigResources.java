package io.flotilla.broker.kafka.admin;

import io.flotilla.broker.kafka.RequestAuthorizer;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.TopicConfig;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.Resource;
import io.flotilla.metadata.setting.TextValues;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.feature.Feature;
import java.util.Map;

/** The types of resources that have settings, by Kafka's codes, and the rules for their names. */
final class ConfigResources {
    static final byte TOPIC = 2;
    static final byte BROKER = 4;
    static final byte BROKER_LOGGER = 8;
    static final byte CLIENT_METRICS = 16;
    static final byte GROUP = 32;

    private ConfigResources() {}

    /**
     * Rejects the values of topic settings that Kafka rejects and the metadata stores without effect.
     *
     * @param present the topic's settings; a value that it has already is not checked
     * @throws Refused INVALID_CONFIG
     */
    static void requireKafkaValues(MetadataImage image, Map<String, String> wanted, Map<String, String> present) {
        String mirrorSource = TopicConfig.MIRROR_SOURCE.key();
        if (wanted.containsKey(mirrorSource)) {
            throw new Refused(
                    ErrorCode.INVALID_CONFIG,
                    mirrorSource + " is set by 'flotilla mirror run'; leave it out",
                    Map.of("config", mirrorSource));
        }
        if (!image.supports(Feature.KAFKA_SETTING_VALUES)) {
            return;
        }
        wanted.forEach((key, value) -> TopicConfig.ofKey(key)
                .filter(setting -> setting.values() instanceof TextValues && !value.equals(present.get(key)))
                .flatMap(setting -> setting.validate(setting.normalize(value)))
                .ifPresent(fault -> {
                    throw new Refused(ErrorCode.INVALID_CONFIG, fault, Map.of("config", key, "value", value));
                }));
    }

    /**
     * Requires a permission on the topic, on the group, or else on the cluster.
     *
     * @throws Refused NOT_AUTHORIZED without it; INVALID_REQUEST for a type that has no settings here
     */
    static void require(RequestAuthorizer authorizer, Operation operation, byte type, String name) {
        authorizer.require(
                operation,
                switch (type) {
                    case TOPIC -> Resource.topic(name);
                    case GROUP -> Resource.group(name);
                    case BROKER, BROKER_LOGGER -> Resource.CLUSTER;
                    default ->
                        throw new Refused(
                                ErrorCode.INVALID_REQUEST,
                                "resources of type " + type
                                        + " have no settings; name a topic, a group, a broker or its loggers");
                });
    }

    /** @throws Refused INVALID_TOPIC_NAME or UNKNOWN_TOPIC */
    static Topic topicIn(MetadataImage image, String name) {
        if (!Topic.isName(name)) {
            throw new Refused(
                    ErrorCode.INVALID_TOPIC_NAME, "no topic can have the name '" + name + "'; check the name");
        }
        return PartitionName.topicIn(image, name);
    }

    /** @throws Refused INVALID_REQUEST unless the name is the id of this broker */
    static void requireSelf(int self, String name) {
        if (!name.equals(Integer.toString(self))) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "this is broker " + self + " and not '" + name + "'; send the request to that broker");
        }
    }

    /** @throws Refused INVALID_REQUEST if the name is empty */
    static void requireName(String name) {
        if (name.isEmpty()) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST, "the resource has no name; defaults are settings of the brokers");
        }
    }
}
