package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.AdminRequests.APPEND;
import static io.flotilla.suite.differential.request.AdminRequests.CREATE_WITHOUT_CONFIGS;
import static io.flotilla.suite.differential.request.AdminRequests.DELETE;
import static io.flotilla.suite.differential.request.AdminRequests.OF_BROKER;
import static io.flotilla.suite.differential.request.AdminRequests.OF_LOGGER;
import static io.flotilla.suite.differential.request.AdminRequests.OF_TOPIC;
import static io.flotilla.suite.differential.request.AdminRequests.SET;
import static io.flotilla.suite.differential.request.AdminRequests.SUBTRACT;
import static io.flotilla.suite.differential.request.AdminRequests.alterConfigs;
import static io.flotilla.suite.differential.request.AdminRequests.configChange;
import static io.flotilla.suite.differential.request.AdminRequests.createTopics;
import static io.flotilla.suite.differential.request.AdminRequests.describeConfigs;
import static io.flotilla.suite.differential.request.AdminRequests.newTopic;
import static io.flotilla.suite.differential.request.AdminRequests.withConfig;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.DescribeConfigsRequestData;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import java.io.IOException;
import java.util.List;

/** DescribeConfigs and IncrementalAlterConfigs requests for topics and brokers. */
final class ConfigScenarios {
    private static final byte UNKNOWN_KIND = 99;

    private static final byte UNKNOWN_OPERATION = 9;

    /** Values that deployment scripts give to topics, values at the limits, and invalid ones. */
    private static final List<String> VALUES = List.of(
            "cleanup.policy=",
            "cleanup.policy=delete, compact",
            "cleanup.policy=compact,compact",
            "cleanup.policy=COMPACT",
            "compression.type=uncompressed",
            "compression.type=zstd",
            "compression.type=none",
            "compression.gzip.level=10",
            "compression.zstd.level=22",
            "delete.retention.ms=-1",
            "file.delete.delay.ms=x",
            "flush.messages=1",
            "flush.messages=0",
            "follower.replication.throttled.replicas=0:1,1:1",
            "leader.replication.throttled.replicas=*",
            "leader.replication.throttled.replicas=x",
            "index.interval.bytes=-1",
            "max.compaction.lag.ms=0",
            "max.message.bytes=0",
            "max.message.bytes=100",
            "max.message.bytes=104857600",
            "max.message.bytes=2147483647",
            "max.message.bytes=2147483648",
            "message.timestamp.after.max.ms=-1",
            "message.timestamp.before.max.ms=0",
            "message.timestamp.type=LogAppendTime",
            "message.timestamp.type=logappendtime",
            "min.cleanable.dirty.ratio=1",
            "min.cleanable.dirty.ratio=1.5",
            "min.insync.replicas=0",
            "min.insync.replicas=2",
            "preallocate=TRUE",
            "preallocate=yes",
            "remote.storage.enable=true",
            "retention.bytes=-2",
            "retention.bytes=0",
            "retention.ms=-2",
            "retention.ms= 5000 ",
            "segment.bytes=1000",
            "segment.bytes=1048576",
            "segment.bytes=2147483647",
            "segment.index.bytes=3",
            "segment.ms=0",
            "unclean.leader.election.enable=true");

    private ConfigScenarios() {}

    static void run(RecordingClient client) throws IOException {
        describe(client);
        alter(client);
        values(client);
    }

    private static void describe(RecordingClient client) throws IOException {
        Topics.create(client, "described", 1); // with retention.ms
        for (int version : client.versions(ApiMessageType.DESCRIBE_CONFIGS)) {
            client.call("of a topic", version, describeConfigs(OF_TOPIC, "described", null));
            client.call(
                    "some of a topic",
                    version,
                    describeConfigs(OF_TOPIC, "described", List.of("retention.ms", "segment.bytes")));
            client.call(
                    "one that no topic has",
                    version,
                    describeConfigs(OF_TOPIC, "described", List.of("no.such.setting")));
            client.call("none of a topic", version, describeConfigs(OF_TOPIC, "described", List.of()));
            DescribeConfigsRequestData synonyms =
                    describeConfigs(OF_TOPIC, "described", List.of("retention.ms", "max.message.bytes"));
            client.call("with synonyms", version, synonyms.setIncludeSynonyms(true));
            if (version >= 3) {
                client.call("with documentation", version, synonyms.duplicate().setIncludeDocumentation(true));
            }
            client.call("of an unknown topic", version, describeConfigs(OF_TOPIC, "missing", null));
            client.call("of an invalid name", version, describeConfigs(OF_TOPIC, "no topic!", null));
            client.call("some of a broker", version, describeConfigs(OF_BROKER, "1", List.of("num.partitions")));
            client.call("of all brokers", version, describeConfigs(OF_BROKER, "", null));
            client.call("of another broker", version, describeConfigs(OF_BROKER, "77", null));
            client.call("of an invalid broker id", version, describeConfigs(OF_BROKER, "x", null));
            client.call("of an unknown kind", version, describeConfigs(UNKNOWN_KIND, "1", null));
            client.call("of nothing", version, new DescribeConfigsRequestData());
        }
    }

    private static void alter(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.INCREMENTAL_ALTER_CONFIGS)) {
            String topic = "altered-" + version;
            Topics.create(client, topic, 1);
            AlterableConfig hour = configChange("retention.ms", SET, "3600000");
            client.call(
                    "validate only",
                    version,
                    alterConfigs(OF_TOPIC, topic, hour).setValidateOnly(true));
            client.call("usual", version, alterConfigs(OF_TOPIC, topic, hour.duplicate()));
            client.call("to what it is", version, alterConfigs(OF_TOPIC, topic, hour.duplicate()));
            client.call(
                    "back to the default",
                    version,
                    alterConfigs(OF_TOPIC, topic, configChange("retention.ms", DELETE, null)));
            client.call(
                    "back to the default again",
                    version,
                    alterConfigs(OF_TOPIC, topic, configChange("retention.ms", DELETE, null)));
            client.call(
                    "an unknown one",
                    version,
                    alterConfigs(OF_TOPIC, topic, configChange("no.such.setting", SET, "1")));
            client.call(
                    "an unknown one back",
                    version,
                    alterConfigs(OF_TOPIC, topic, configChange("no.such.setting", DELETE, null)));
            client.call(
                    "to a wrong value", version, alterConfigs(OF_TOPIC, topic, configChange("retention.ms", SET, "x")));
            client.call("to no value", version, alterConfigs(OF_TOPIC, topic, configChange("retention.ms", SET, null)));
            client.call(
                    "a number as a list",
                    version,
                    alterConfigs(OF_TOPIC, topic, configChange("retention.ms", APPEND, "1")));
            client.call(
                    "append what a list contains",
                    version,
                    alterConfigs(OF_TOPIC, topic, configChange("cleanup.policy", APPEND, "delete")));
            client.call(
                    "subtract from a list",
                    version,
                    alterConfigs(OF_TOPIC, topic, configChange("cleanup.policy", SUBTRACT, "compact")));
            client.call(
                    "an unknown operation",
                    version,
                    alterConfigs(OF_TOPIC, topic, configChange("retention.ms", UNKNOWN_OPERATION, "1")));
            client.call("nothing of a topic", version, alterConfigs(OF_TOPIC, topic));
            client.call("of an unknown topic", version, alterConfigs(OF_TOPIC, "missing", hour.duplicate()));
            client.call("of an unknown kind", version, alterConfigs(UNKNOWN_KIND, topic, hour.duplicate()));
            client.call(
                    "of an unknown broker",
                    version,
                    alterConfigs(OF_BROKER, "77", configChange("num.io.threads", SET, "8")));
            client.call(
                    "a log level", version, alterConfigs(OF_LOGGER, "1", configChange("no.such.logger", SET, "DEBUG")));
            client.call("of nothing", version, new IncrementalAlterConfigsRequestData());
        }
    }

    /** Sets each value on a new topic and on an existing one, and reads it back. */
    private static void values(RecordingClient client) throws IOException {
        Topics.create(client, "values", 1);
        for (String setting : VALUES) {
            String name = setting.substring(0, setting.indexOf('='));
            String value = setting.substring(name.length() + 1);
            client.call(
                    setting,
                    CREATE_WITHOUT_CONFIGS,
                    createTopics(withConfig(newTopic("validated", 1, 1), name, value))
                            .setValidateOnly(true));
            client.call(setting, alterConfigs(OF_TOPIC, "values", configChange(name, SET, value)));
            Topics.awaitMetadata(client);
            client.call(setting, describeConfigs(OF_TOPIC, "values", List.of(name)));
            client.call("reset " + setting, alterConfigs(OF_TOPIC, "values", configChange(name, DELETE, null)));
        }
    }
}
