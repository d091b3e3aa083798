package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.AdminRequests.CREATE_WITHOUT_CONFIGS;
import static io.flotilla.suite.differential.request.AdminRequests.DELETE_BY_ID;
import static io.flotilla.suite.differential.request.AdminRequests.assignedTopic;
import static io.flotilla.suite.differential.request.AdminRequests.createPartitions;
import static io.flotilla.suite.differential.request.AdminRequests.createTopics;
import static io.flotilla.suite.differential.request.AdminRequests.deleteTopicStates;
import static io.flotilla.suite.differential.request.AdminRequests.deleteTopics;
import static io.flotilla.suite.differential.request.AdminRequests.newTopic;
import static io.flotilla.suite.differential.request.AdminRequests.withConfig;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.Uuid;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.CreatePartitionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsResponseData;
import io.flotilla.thirdparty.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import java.io.IOException;
import java.util.List;

/** CreateTopics, CreatePartitions and DeleteTopics requests. */
final class TopicScenarios {
    private static final int TIMEOUT_MILLIS = 30_000;

    /** From this version on, -1 selects the broker's default. */
    private static final int CREATE_BY_DEFAULT = 4;

    private TopicScenarios() {}

    static void run(RecordingClient client) throws IOException {
        create(client);
        delete(client);
        grow(client);
    }

    private static void create(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.CREATE_TOPICS)) {
            String name = "created-" + version;
            client.call("usual", version, createTopics(newTopic(name, 2, 1)));
            CreateTopicsResponseData again = client.call(
                    "an existing one", version, createTopics(newTopic(name, 2, 1)), new CreateTopicsResponseData());
            client.note(
                    ApiMessageType.CREATE_TOPICS,
                    "the words that scripts look for",
                    String.valueOf(again.topics().find(name).errorMessage()).contains("already exists"));
            client.call(
                    "validate only",
                    version,
                    createTopics(newTopic(name + "-checked", 2, 1)).setValidateOnly(true));
            client.call(
                    "validate an existing one",
                    version,
                    createTopics(newTopic(name, 1, 1)).setValidateOnly(true));
            client.call(
                    "with a setting",
                    version,
                    createTopics(withConfig(newTopic(name + "-set", 1, 1), "retention.ms", "9000")));
            client.call(
                    "with an unknown setting",
                    version,
                    createTopics(withConfig(newTopic(name + "-1", 1, 1), "no.such.setting", "1")));
            client.call(
                    "with a setting's wrong value",
                    version,
                    createTopics(withConfig(newTopic(name + "-2", 1, 1), "retention.ms", "x")));
            client.call(
                    "with a setting without value",
                    version,
                    createTopics(withConfig(newTopic(name + "-3", 1, 1), "retention.ms", null)));
            for (String invalid : List.of("", ".", "..", "a b", "x".repeat(250))) {
                client.call(
                        "an invalid name of " + invalid.length() + " characters",
                        version,
                        createTopics(newTopic(invalid, 1, 1)));
            }
            client.call("a name with an underscore", version, createTopics(newTopic(name.replace('-', '_'), 1, 1)));
            client.call("a name with a dot", version, createTopics(newTopic("dot.a" + version, 1, 1)));
            client.call("without partitions", version, createTopics(newTopic(name + "-4", 0, 1)));
            client.call("with -2 partitions", version, createTopics(newTopic(name + "-5", -2, 1)));
            client.call("without replicas", version, createTopics(newTopic(name + "-6", 1, 0)));
            client.call("more replicas than brokers", version, createTopics(newTopic(name + "-7", 1, 2)));
            client.call("one topic twice", version, createTopics(newTopic("twice", 1, 1), newTopic("twice", 2, 1)));
            client.call("no topic", version, createTopics());
            client.call(
                    "one good and one bad",
                    version,
                    createTopics(newTopic(name + "-good", 1, 1), newTopic("bad!", 1, 1)));
            client.call(
                    "on an unknown broker", version, createTopics(assignedTopic(name + "-8", List.of(List.of(77)))));
            client.call(
                    "on a named broker",
                    version,
                    createTopics(assignedTopic(name + "-placed", List.of(List.of(1))))
                            .setValidateOnly(true));
            if (version >= CREATE_BY_DEFAULT) {
                client.call("by default", version, createTopics(newTopic(name + "-default", -1, -1)));
            }
        }
        client.call(
                "a name that collides with a dotted one",
                CREATE_WITHOUT_CONFIGS,
                createTopics(newTopic("dot_a" + CREATE_WITHOUT_CONFIGS, 1, 1)));
    }

    private static void delete(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.DELETE_TOPICS)) {
            String name = "deleted-" + version;
            Topics.create(client, name, 1);
            Topics.create(client, name + "-b", 1);
            client.call("usual", version, deleteTopics(version, name));
            client.call("a deleted one", version, deleteTopics(version, name));
            client.call("an existing and an unknown one", version, deleteTopics(version, name + "-b", "never"));
            client.call("an invalid name", version, deleteTopics(version, "no topic!"));
            client.call("no topic", version, deleteTopics(version));
            if (version >= DELETE_BY_ID) {
                Topics.create(client, "by-id", 1);
                Uuid id = client.idOf("by-id");
                DeleteTopicState known = new DeleteTopicState().setTopicId(id);
                client.call("by id", version, deleteTopicStates(known));
                client.call("by an id that is gone", version, deleteTopicStates(known.duplicate()));
                client.call(
                        "by name and id",
                        version,
                        deleteTopicStates(known.duplicate().setName("by-id")));
                client.call("by neither name nor id", version, deleteTopicStates(new DeleteTopicState()));
            }
            Topics.create(client, "twice-" + version, 1);
            client.call("one topic twice", version, deleteTopics(version, "twice-" + version, "twice-" + version));
        }
    }

    private static void grow(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.CREATE_PARTITIONS)) {
            String name = "grown-" + version;
            Topics.create(client, name, 2);
            client.call("validate only", version, createPartitions(name, 3).setValidateOnly(true));
            client.call("usual", version, createPartitions(name, 3));
            client.call("the current count", version, createPartitions(name, 3));
            client.call("fewer", version, createPartitions(name, 1));
            client.call("none", version, createPartitions(name, 0));
            client.call("of an unknown topic", version, createPartitions("missing", 3));
            client.call("no topic", version, new CreatePartitionsRequestData().setTimeoutMs(TIMEOUT_MILLIS));
            client.call("on an unknown broker", version, createPartitions(name, 4, List.of(List.of(77))));
            client.call(
                    "on a named broker",
                    version,
                    createPartitions(name, 4, List.of(List.of(1))).setValidateOnly(true));
            client.call("on fewer brokers than partitions", version, createPartitions(name, 5, List.of(List.of(1))));
        }
    }
}
