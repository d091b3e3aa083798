package io.flotilla.suite.differential;

import io.flotilla.thirdparty.kafka.common.Uuid;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.CreatePartitionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import io.flotilla.thirdparty.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import io.flotilla.thirdparty.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopicCollection;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignmentCollection;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfigCollection;
import io.flotilla.thirdparty.kafka.common.message.DeleteTopicsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** CreateTopics, CreatePartitions and DeleteTopics requests. */
final class TopicScenarios {
    private static final int TIMEOUT_MILLIS = 30_000;

    /** From this version on, -1 selects the broker's default. */
    private static final int CREATE_BY_DEFAULT = 4;

    private static final int DELETE_BY_ID = 6;

    private TopicScenarios() {}

    static void create(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.CREATE_TOPICS)) {
            String name = "created-" + version;
            recordingClient.call("usual", version, request(topic(name, 2, 1)));
            recordingClient.call("one that is there", version, request(topic(name, 2, 1)));
            recordingClient.call(
                    "only to check",
                    version,
                    request(topic(name + "-checked", 2, 1)).setValidateOnly(true));
            recordingClient.call(
                    "only to check one that is there",
                    version,
                    request(topic(name, 1, 1)).setValidateOnly(true));
            recordingClient.call(
                    "with a setting", version, request(with(topic(name + "-set", 1, 1), "retention.ms", "9000")));
            recordingClient.call(
                    "with an unknown setting",
                    version,
                    request(with(topic(name + "-1", 1, 1), "no.such.setting", "1")));
            recordingClient.call(
                    "with a setting's wrong value",
                    version,
                    request(with(topic(name + "-2", 1, 1), "retention.ms", "x")));
            recordingClient.call(
                    "with a setting without value",
                    version,
                    request(with(topic(name + "-3", 1, 1), "retention.ms", null)));
            for (String invalid : List.of("", ".", "..", "a b", "x".repeat(250))) {
                recordingClient.call(
                        "an invalid name of " + invalid.length() + " characters",
                        version,
                        request(topic(invalid, 1, 1)));
            }
            recordingClient.call("a name too like another", version, request(topic(name.replace('-', '_'), 1, 1)));
            recordingClient.call(
                    "a name that only a dot tells apart", version, request(topic("dot.a" + version, 1, 1)));
            recordingClient.call(
                    "a name that only a line tells apart", version, request(topic("dot_a" + version, 1, 1)));
            recordingClient.call("without partitions", version, request(topic(name + "-4", 0, 1)));
            recordingClient.call("with -2 partitions", version, request(topic(name + "-5", -2, 1)));
            recordingClient.call("without replicas", version, request(topic(name + "-6", 1, 0)));
            recordingClient.call("more replicas than brokers", version, request(topic(name + "-7", 1, 2)));
            recordingClient.call("one topic twice", version, request(topic("twice", 1, 1), topic("twice", 2, 1)));
            recordingClient.call("no topic", version, request());
            recordingClient.call(
                    "one good and one bad", version, request(topic(name + "-good", 1, 1), topic("bad!", 1, 1)));
            recordingClient.call("on a broker that is not there", version, request(placed(name + "-8", 77)));
            recordingClient.call(
                    "on a named broker",
                    version,
                    request(placed(name + "-placed", 1)).setValidateOnly(true));
            if (version >= CREATE_BY_DEFAULT) {
                recordingClient.call("by default", version, request(topic(name + "-default", -1, -1)));
            }
        }
    }

    private static CreateTopicsRequestData request(CreatableTopic... topics) {
        CreatableTopicCollection all = new CreatableTopicCollection();
        Arrays.stream(topics).forEach(all::mustAdd);
        return new CreateTopicsRequestData().setTopics(all).setTimeoutMs(TIMEOUT_MILLIS);
    }

    private static CreatableTopic topic(String name, int partitions, int replicas) {
        return new CreatableTopic().setName(name).setNumPartitions(partitions).setReplicationFactor((short) replicas);
    }

    private static CreatableTopic with(CreatableTopic topic, String setting, @Nullable String value) {
        CreatableTopicConfigCollection settings = new CreatableTopicConfigCollection();
        settings.add(new CreatableTopicConfig().setName(setting).setValue(value));
        return topic.setConfigs(settings);
    }

    private static CreatableTopic placed(String name, int broker) {
        CreatableReplicaAssignmentCollection places = new CreatableReplicaAssignmentCollection();
        places.add(new CreatableReplicaAssignment().setPartitionIndex(0).setBrokerIds(List.of(broker)));
        return topic(name, -1, -1).setAssignments(places);
    }

    static void delete(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.DELETE_TOPICS)) {
            String name = "deleted-" + version;
            recordingClient.create(name, 1);
            recordingClient.create(name + "-b", 1);
            recordingClient.call("usual", version, deletion(version, name));
            recordingClient.call("one that is gone", version, deletion(version, name));
            recordingClient.call(
                    "one that is there and one that never was", version, deletion(version, name + "-b", "never"));
            recordingClient.call("an invalid name", version, deletion(version, "no topic!"));
            recordingClient.call("no topic", version, deletion(version));
            if (version >= DELETE_BY_ID) {
                recordingClient.create("by-id", 1);
                Uuid id = recordingClient.idOf("by-id");
                DeleteTopicState known = new DeleteTopicState().setTopicId(id);
                recordingClient.call("by id", version, deletions(known));
                recordingClient.call("by an id that is gone", version, deletions(known.duplicate()));
                recordingClient.call(
                        "by name and id", version, deletions(known.duplicate().setName("by-id")));
                recordingClient.call("by neither name nor id", version, deletions(new DeleteTopicState()));
            }
            recordingClient.create("twice-" + version, 1);
            recordingClient.call("one topic twice", version, deletion(version, "twice-" + version, "twice-" + version));
        }
    }

    private static DeleteTopicsRequestData deletion(int version, String... names) {
        return version >= DELETE_BY_ID
                ? deletions(Arrays.stream(names)
                        .map(name -> new DeleteTopicState().setName(name))
                        .toArray(DeleteTopicState[]::new))
                : new DeleteTopicsRequestData().setTopicNames(List.of(names)).setTimeoutMs(TIMEOUT_MILLIS);
    }

    private static DeleteTopicsRequestData deletions(DeleteTopicState... topics) {
        return new DeleteTopicsRequestData().setTopics(List.of(topics)).setTimeoutMs(TIMEOUT_MILLIS);
    }

    static void grow(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.CREATE_PARTITIONS)) {
            String name = "grown-" + version;
            recordingClient.create(name, 2);
            recordingClient.call("only to check", version, growth(name, 3).setValidateOnly(true));
            recordingClient.call("usual", version, growth(name, 3));
            recordingClient.call("as many as there are", version, growth(name, 3));
            recordingClient.call("fewer", version, growth(name, 1));
            recordingClient.call("none", version, growth(name, 0));
            recordingClient.call("of an unknown topic", version, growth("missing", 3));
            recordingClient.call("no topic", version, new CreatePartitionsRequestData().setTimeoutMs(TIMEOUT_MILLIS));
            recordingClient.call("on a broker that is not there", version, placed(name, 4, 77));
            recordingClient.call(
                    "on a named broker", version, placed(name, 4, 1).setValidateOnly(true));
            recordingClient.call("on fewer brokers than partitions", version, placed(name, 5, 1));
        }
    }

    private static CreatePartitionsRequestData growth(String topic, int count) {
        return growth(new CreatePartitionsTopic().setName(topic).setCount(count).setAssignments(null));
    }

    private static CreatePartitionsRequestData placed(String topic, int count, int broker) {
        return growth(new CreatePartitionsTopic()
                .setName(topic)
                .setCount(count)
                .setAssignments(List.of(new CreatePartitionsAssignment().setBrokerIds(List.of(broker)))));
    }

    private static CreatePartitionsRequestData growth(CreatePartitionsTopic topic) {
        CreatePartitionsTopicCollection topics = new CreatePartitionsTopicCollection();
        topics.add(topic);
        return new CreatePartitionsRequestData().setTopics(topics).setTimeoutMs(TIMEOUT_MILLIS);
    }
}
