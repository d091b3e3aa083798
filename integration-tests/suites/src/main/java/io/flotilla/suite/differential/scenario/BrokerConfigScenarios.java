package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.AdminRequests.APPEND;
import static io.flotilla.suite.differential.request.AdminRequests.DELETE;
import static io.flotilla.suite.differential.request.AdminRequests.OF_BROKER;
import static io.flotilla.suite.differential.request.AdminRequests.OF_LOGGER;
import static io.flotilla.suite.differential.request.AdminRequests.OF_TOPIC;
import static io.flotilla.suite.differential.request.AdminRequests.SET;
import static io.flotilla.suite.differential.request.AdminRequests.alterConfigs;
import static io.flotilla.suite.differential.request.AdminRequests.assignedTopic;
import static io.flotilla.suite.differential.request.AdminRequests.configChange;
import static io.flotilla.suite.differential.request.AdminRequests.describeConfigs;
import static io.flotilla.suite.differential.request.DataRequests.produce;

import io.flotilla.suite.differential.request.Batches;
import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import java.io.IOException;
import java.util.List;

/** Broker settings that change at run time: the defaults for topics, replication throttles and log levels. */
final class BrokerConfigScenarios {
    private static final String TOPIC = "defaulted";
    private static final String ALL_BROKERS = "";
    private static final String LEADER_RATE = "leader.replication.throttled.rate";
    private static final String FOLLOWER_RATE = "follower.replication.throttled.rate";

    private BrokerConfigScenarios() {}

    static void run(RecordingClient client) throws IOException {
        Topics.create(client, assignedTopic(TOPIC, List.of(List.of(1))));
        topicDefaults(client);
        throttles(client);
        invalidChanges(client);
        logLevels(client);
    }

    /** A default applies to existing topics too. */
    private static void topicDefaults(RecordingClient client) throws IOException {
        change(client, "a default for all brokers", ALL_BROKERS, configChange("message.max.bytes", SET, "2000"));
        describeDefault(client, "a default for all brokers");
        change(client, "a default is removed", ALL_BROKERS, configChange("message.max.bytes", DELETE, null));
        describeDefault(client, "a default is removed");

        for (String setting : List.of(
                "compression.type=gzip",
                "log.cleanup.policy=compact",
                "log.message.timestamp.type=LogAppendTime",
                "log.retention.bytes=5000000000",
                "log.retention.ms=3600000",
                "log.segment.bytes=10485760",
                "min.insync.replicas=2",
                "num.io.threads=10")) {
            String[] parts = setting.split("=");
            client.call(
                    "validate " + setting,
                    alterConfigs(OF_BROKER, ALL_BROKERS, configChange(parts[0], SET, parts[1]))
                            .setValidateOnly(true));
        }
        client.call(
                "validate a default for one broker",
                alterConfigs(OF_BROKER, "1", configChange("log.retention.ms", SET, "3600000"))
                        .setValidateOnly(true));
    }

    private static void describeDefault(RecordingClient client, String label) throws IOException {
        client.call(label + ", of all brokers", describeConfigs(OF_BROKER, ALL_BROKERS, List.of("message.max.bytes")));
        client.connect(2)
                .call(
                        label + ", of a broker",
                        describeConfigs(OF_BROKER, "2", List.of("message.max.bytes"))
                                .setIncludeSynonyms(true));
        client.call(
                label + ", of a topic",
                describeConfigs(OF_TOPIC, TOPIC, List.of("max.message.bytes")).setIncludeSynonyms(true));
        client.call(label, produce(client, TOPIC, 0, Batches.ofBytes(3000)));
    }

    private static void throttles(RecordingClient client) throws IOException {
        List<String> rates = List.of(LEADER_RATE, FOLLOWER_RATE);
        change(
                client,
                "throttles",
                "1",
                configChange(LEADER_RATE, SET, "1000000"),
                configChange(FOLLOWER_RATE, SET, "2000000"));
        client.call("throttles", describeConfigs(OF_BROKER, "1", rates).setIncludeSynonyms(true));
        client.connect(2).call("another broker's throttles", describeConfigs(OF_BROKER, "2", rates));
        change(
                client,
                "throttles are removed",
                "1",
                configChange(LEADER_RATE, DELETE, null),
                configChange(FOLLOWER_RATE, DELETE, null));
        client.call("throttles are removed", describeConfigs(OF_BROKER, "1", rates));
    }

    private static void invalidChanges(RecordingClient client) throws IOException {
        client.call("a read-only broker setting", alterConfigs(OF_BROKER, "1", configChange("node.id", SET, "5")));
        client.call(
                "an invalid default", alterConfigs(OF_BROKER, ALL_BROKERS, configChange("log.retention.ms", SET, "x")));
        client.call("a negative throttle", alterConfigs(OF_BROKER, "1", configChange(LEADER_RATE, SET, "-5")));
        client.call(
                "a broker setting twice",
                alterConfigs(
                        OF_BROKER, "1", configChange(LEADER_RATE, SET, "5"), configChange(LEADER_RATE, DELETE, null)));
        client.call(
                "validate an unknown broker setting",
                alterConfigs(OF_BROKER, "1", configChange("no.such.setting", SET, "1"))
                        .setValidateOnly(true));
        client.call("of a broker other than the receiver", describeConfigs(OF_BROKER, "2", List.of("num.partitions")));
    }

    /** The two servers have different loggers, so only invalid changes are comparable. */
    private static void logLevels(RecordingClient client) throws IOException {
        client.call("an unknown log level", alterConfigs(OF_LOGGER, "1", configChange("root", SET, "LOUD")));
        client.call("the root logger is reset", alterConfigs(OF_LOGGER, "1", configChange("root", DELETE, null)));
        client.call("append to a log level", alterConfigs(OF_LOGGER, "1", configChange("root", APPEND, "INFO")));
        client.call("another broker's log level", alterConfigs(OF_LOGGER, "2", configChange("root", SET, "INFO")));
        client.call("the loggers of no broker", describeConfigs(OF_LOGGER, ALL_BROKERS, null));
        client.call("an unknown logger", describeConfigs(OF_LOGGER, "1", List.of("no.such.logger")));
    }

    private static void change(RecordingClient client, String label, String broker, AlterableConfig... changes)
            throws IOException {
        client.call(label, alterConfigs(OF_BROKER, broker, changes));
        Topics.awaitMetadata(client);
    }
}
