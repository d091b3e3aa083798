package io.flotilla.suite.differential;

import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.DescribeConfigsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResourceCollection;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfigCollection;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** DescribeConfigs and IncrementalAlterConfigs requests for topics and brokers. */
final class SettingScenarios {
    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte BROKER_LOGGER = 8;
    private static final byte UNKNOWN_KIND = 99;

    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte APPEND = 2;
    private static final byte SUBTRACT = 3;
    private static final byte UNKNOWN_OPERATION = 9;

    private SettingScenarios() {}

    static void describe(RecordingClient recordingClient) throws IOException {
        recordingClient.create("described", 1); // with retention.ms
        for (int version : recordingClient.versions(ApiMessageType.DESCRIBE_CONFIGS)) {
            recordingClient.call("of a topic", version, description(TOPIC, "described", null));
            recordingClient.call(
                    "some of a topic",
                    version,
                    description(TOPIC, "described", List.of("retention.ms", "segment.bytes")));
            recordingClient.call(
                    "one that no topic has", version, description(TOPIC, "described", List.of("no.such.setting")));
            recordingClient.call("none of a topic", version, description(TOPIC, "described", List.of()));
            DescribeConfigsRequestData synonyms =
                    description(TOPIC, "described", List.of("retention.ms", "max.message.bytes"));
            recordingClient.call("where from", version, synonyms.setIncludeSynonyms(true));
            if (version >= 3) {
                recordingClient.call("explained", version, synonyms.duplicate().setIncludeDocumentation(true));
            }
            recordingClient.call("of an unknown topic", version, description(TOPIC, "missing", null));
            recordingClient.call("of an invalid name", version, description(TOPIC, "no topic!", null));
            recordingClient.call("some of a broker", version, description(BROKER, "1", List.of("num.partitions")));
            recordingClient.call("of all brokers", version, description(BROKER, "", null));
            recordingClient.call("of another broker", version, description(BROKER, "77", null));
            recordingClient.call("of no broker's name", version, description(BROKER, "x", null));
            recordingClient.call("of an unknown kind", version, description(UNKNOWN_KIND, "1", null));
            recordingClient.call("of nothing", version, new DescribeConfigsRequestData());
        }
    }

    private static DescribeConfigsRequestData description(byte kind, String name, @Nullable List<String> settings) {
        return new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(kind)
                        .setResourceName(name)
                        .setConfigurationKeys(settings)));
    }

    static void alter(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.INCREMENTAL_ALTER_CONFIGS)) {
            String topic = "altered-" + version;
            recordingClient.create(topic, 1);
            AlterableConfig hour = change("retention.ms", SET, "3600000");
            recordingClient.call(
                    "only to check", version, alteration(TOPIC, topic, hour).setValidateOnly(true));
            recordingClient.call("usual", version, alteration(TOPIC, topic, hour.duplicate()));
            recordingClient.call("to what it is", version, alteration(TOPIC, topic, hour.duplicate()));
            recordingClient.call(
                    "back to the default", version, alteration(TOPIC, topic, change("retention.ms", DELETE, null)));
            recordingClient.call(
                    "back to the default again",
                    version,
                    alteration(TOPIC, topic, change("retention.ms", DELETE, null)));
            recordingClient.call(
                    "an unknown one", version, alteration(TOPIC, topic, change("no.such.setting", SET, "1")));
            recordingClient.call(
                    "an unknown one back", version, alteration(TOPIC, topic, change("no.such.setting", DELETE, null)));
            recordingClient.call(
                    "to a wrong value", version, alteration(TOPIC, topic, change("retention.ms", SET, "x")));
            recordingClient.call("to no value", version, alteration(TOPIC, topic, change("retention.ms", SET, null)));
            recordingClient.call(
                    "a number as a list", version, alteration(TOPIC, topic, change("retention.ms", APPEND, "1")));
            recordingClient.call(
                    "a list by what it has",
                    version,
                    alteration(TOPIC, topic, change("cleanup.policy", APPEND, "delete")));
            recordingClient.call(
                    "a list less", version, alteration(TOPIC, topic, change("cleanup.policy", SUBTRACT, "compact")));
            recordingClient.call(
                    "in an unknown way",
                    version,
                    alteration(TOPIC, topic, change("retention.ms", UNKNOWN_OPERATION, "1")));
            recordingClient.call("nothing of a topic", version, alteration(TOPIC, topic));
            recordingClient.call("of an unknown topic", version, alteration(TOPIC, "missing", hour.duplicate()));
            recordingClient.call("of an unknown kind", version, alteration(UNKNOWN_KIND, topic, hour.duplicate()));
            recordingClient.call(
                    "of a broker that is not there",
                    version,
                    alteration(BROKER, "77", change("num.io.threads", SET, "8")));
            recordingClient.call(
                    "a log level", version, alteration(BROKER_LOGGER, "1", change("no.such.logger", SET, "DEBUG")));
            recordingClient.call("of nothing", version, new IncrementalAlterConfigsRequestData());
        }
    }

    private static AlterableConfig change(String setting, byte operation, @Nullable String value) {
        return new AlterableConfig()
                .setName(setting)
                .setConfigOperation(operation)
                .setValue(value);
    }

    private static IncrementalAlterConfigsRequestData alteration(byte kind, String name, AlterableConfig... changes) {
        AlterableConfigCollection all = new AlterableConfigCollection();
        Arrays.stream(changes).forEach(all::mustAdd);
        AlterConfigsResourceCollection resources = new AlterConfigsResourceCollection();
        resources.add(new AlterConfigsResource()
                .setResourceType(kind)
                .setResourceName(name)
                .setConfigs(all));
        return new IncrementalAlterConfigsRequestData().setResources(resources);
    }
}
