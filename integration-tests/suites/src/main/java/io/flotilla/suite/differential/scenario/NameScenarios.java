package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.AdminRequests.CREATE_WITHOUT_CONFIGS;
import static io.flotilla.suite.differential.request.AdminRequests.DELETE_BY_ID;
import static io.flotilla.suite.differential.request.AdminRequests.NEWEST_METADATA;
import static io.flotilla.suite.differential.request.AdminRequests.OF_TOPIC;
import static io.flotilla.suite.differential.request.AdminRequests.SET;
import static io.flotilla.suite.differential.request.AdminRequests.alterConfigs;
import static io.flotilla.suite.differential.request.AdminRequests.configChange;
import static io.flotilla.suite.differential.request.AdminRequests.createPartitions;
import static io.flotilla.suite.differential.request.AdminRequests.createTopics;
import static io.flotilla.suite.differential.request.AdminRequests.deleteTopics;
import static io.flotilla.suite.differential.request.AdminRequests.describeConfigs;
import static io.flotilla.suite.differential.request.AdminRequests.metadataOf;
import static io.flotilla.suite.differential.request.AdminRequests.newTopic;
import static io.flotilla.suite.differential.request.DataRequests.LATEST;
import static io.flotilla.suite.differential.request.DataRequests.deleteRecords;
import static io.flotilla.suite.differential.request.DataRequests.fetch;
import static io.flotilla.suite.differential.request.DataRequests.listOffsets;
import static io.flotilla.suite.differential.request.DataRequests.produce;
import static io.flotilla.suite.differential.request.GroupRequests.MANY_KEYS_FROM;
import static io.flotilla.suite.differential.request.GroupRequests.coordinatorOf;
import static io.flotilla.suite.differential.request.GroupRequests.deleteGroups;
import static io.flotilla.suite.differential.request.GroupRequests.describeConsumerGroups;
import static io.flotilla.suite.differential.request.GroupRequests.describeGroups;
import static io.flotilla.suite.differential.request.GroupRequests.offsetCommit;
import static io.flotilla.suite.differential.request.GroupRequests.offsetFetch;
import static io.flotilla.suite.differential.request.GroupRequests.offsetFetchAll;

import io.flotilla.suite.differential.request.Batches;
import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ConsumerProtocolSubscription;
import java.io.IOException;
import java.util.List;

/** Long and odd names of topics, groups, members and protocols. */
final class NameScenarios {
    private static final String TOPIC = "named";

    /** A name, and how the labels refer to it. */
    private record Name(String label, String text) {}

    private static final List<Name> TOPICS = List.of(
            new Name("249 characters", "x".repeat(249)),
            new Name("three dots", "..."),
            new Name("a hyphen", "-"),
            new Name("two leading underscores", "__mine"),
            new Name("upper case", "NAMED"),
            new Name("a file's suffix", "named-0.log"));

    private static final List<Name> INVALID_TOPICS = List.of(
            new Name("a slash", "a/b"),
            new Name("an accent", "caf\u00e9"),
            new Name("5,000 characters", "x".repeat(5000)));

    private static final List<Name> OTHERS = List.of(
            new Name("256 characters", "g".repeat(256)),
            new Name("5,000 characters", "g".repeat(5000)),
            new Name("punctuation", " a/b:c,\"d\"*%\\ "),
            new Name("non-ASCII letters", "gr\u00fcppe-\u65e5\u672c-\ud83d\ude00"),
            new Name("control characters", "a\tb\u0001c"),
            new Name("only a space", " "));

    private NameScenarios() {}

    static void run(RecordingClient client) throws IOException {
        Topics.create(client, TOPIC, 2);
        Topics.awaitMetadata(client);
        Groups.coordinator(client, TOPIC);
        for (Name name : TOPICS) {
            Topics.create(client, name.text(), 1);
            useTopic(client, "a topic with " + name.label(), name.text());
        }
        for (Name name : INVALID_TOPICS) {
            String label = "a topic with " + name.label();
            client.call(label, CREATE_WITHOUT_CONFIGS, createTopics(newTopic(name.text(), 1, 1)));
            useTopic(client, label, name.text());
        }
        client.call(
                "the name of the metadata log",
                CREATE_WITHOUT_CONFIGS,
                createTopics(newTopic("__cluster_metadata", 1, 1)).setValidateOnly(true));
        for (Name name : OTHERS) {
            useGroup(client, "a group with " + name.label(), name.text());
            useMembers(client, "members with " + name.label(), name.text());
        }
    }

    private static void useTopic(RecordingClient client, String label, String topic) throws IOException {
        int byName = 9;
        client.call(label, metadataOf(NEWEST_METADATA, topic));
        client.call(label, byName, produce(client, byName, topic, 0, Batches.of(1)));
        client.call(label, byName, fetch(client, byName, topic, 0, 0));
        client.call(label, listOffsets(topic, 0, LATEST));
        client.call(label, byName, offsetCommit(client, byName, TOPIC, topic, 0, 1, ""));
        client.call(label, byName, offsetFetch(client, byName, TOPIC, topic, 0));
        client.call(label, describeConfigs(OF_TOPIC, topic, List.of("retention.ms")));
        client.call(label, alterConfigs(OF_TOPIC, topic, configChange("retention.bytes", SET, "-1")));
        client.call(label, createPartitions(topic, 2));
        client.call(label, deleteRecords(topic, 0, 1));
        client.call(label, deleteTopics(DELETE_BY_ID, topic));
    }

    private static void useGroup(RecordingClient client, String label, String group) throws IOException {
        client.call(label, coordinatorOf(MANY_KEYS_FROM, 0, group));
        client.call(label, offsetCommit(client, group, TOPIC, 0, 1));
        client.call(label, offsetFetchAll(group));
        ClassicMember classic = new ClassicMember(client, TOPIC, "classic", TOPIC);
        classic.request().setGroupId(group);
        classic.joinAlone(label);
        classic.leave(label);
        ConsumerMember consumer = new ConsumerMember(client, TOPIC, "consumer", TOPIC);
        consumer.request().setGroupId(group);
        consumer.join(label);
        consumer.leave(label, ConsumerMember.LEAVE);
        Groups.describe(client, label, group);
        client.call(label, deleteGroups(group));
    }

    private static void useMembers(RecordingClient client, String label, String name) throws IOException {
        ClassicMember classic = new ClassicMember(client, "classic " + label, "classic", TOPIC);
        classic.request().setGroupInstanceId(name).setProtocolType(name);
        classic.offer(new ConsumerProtocolSubscription(), name);
        classic.joinAlone(label);
        classic.commit(label);
        client.call(label, describeGroups("classic " + label));

        ConsumerMember consumer = new ConsumerMember(client, "consumer " + label, "consumer", TOPIC);
        consumer.request().setInstanceId(name).setRackId(name).setSubscribedTopicNames(List.of(name, TOPIC));
        consumer.join(label);
        client.call(label, describeConsumerGroups("consumer " + label));
        client.call(
                label + " as their id",
                consumer.request()
                        .setGroupId("id " + label)
                        .setMemberId(name)
                        .setInstanceId(null)
                        .setRackId(null));
    }
}
