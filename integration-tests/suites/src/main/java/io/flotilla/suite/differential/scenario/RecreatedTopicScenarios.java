package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.AdminRequests.NEWEST_METADATA;
import static io.flotilla.suite.differential.request.AdminRequests.OF_TOPIC;
import static io.flotilla.suite.differential.request.AdminRequests.describeConfigs;
import static io.flotilla.suite.differential.request.AdminRequests.metadataOf;
import static io.flotilla.suite.differential.request.AdminRequests.newTopic;
import static io.flotilla.suite.differential.request.AdminRequests.withConfig;
import static io.flotilla.suite.differential.request.DataRequests.LATEST;
import static io.flotilla.suite.differential.request.DataRequests.describeProducers;
import static io.flotilla.suite.differential.request.DataRequests.fetch;
import static io.flotilla.suite.differential.request.DataRequests.listOffsets;
import static io.flotilla.suite.differential.request.DataRequests.produce;
import static io.flotilla.suite.differential.request.GroupRequests.offsetCommit;
import static io.flotilla.suite.differential.request.GroupRequests.offsetFetch;
import static io.flotilla.suite.differential.request.GroupRequests.offsetFetchAll;

import io.flotilla.protocol.record.Compression;
import io.flotilla.suite.differential.request.Batches;
import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import io.flotilla.thirdparty.kafka.common.protocol.ApiMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** What producers, readers and groups see when their topic is deleted, and created again under the same name. */
final class RecreatedTopicScenarios {
    private static final String TOPIC = "recreated";
    private static final String GROUP = "recreated";
    private static final int DATA_BY_NAME = 12;
    private static final int OFFSETS_BY_NAME = 9;

    private RecreatedTopicScenarios() {}

    static void run(RecordingClient client) throws IOException {
        client.setArbitrary("partitions");
        Topics.create(client, withConfig(newTopic(TOPIC, 2, 1), "segment.ms", "600000"));
        Topics.awaitMetadata(client);
        Topics.append(client, TOPIC, 0, Batches.of(Compression.NONE, 5, 9, 0, 0));
        Groups.coordinator(client, GROUP).call("before the topic is deleted", offsetCommit(client, GROUP, TOPIC, 0, 5));
        List<ApiMessage> withOldId = List.of(
                produce(client, TOPIC, 0, Batches.of(1)),
                fetch(client, TOPIC, 0, 0),
                offsetCommit(client, GROUP, TOPIC, 0, 5),
                offsetFetch(client, GROUP, TOPIC, 0),
                new MetadataRequestData()
                        .setTopics(List.of(new MetadataRequestTopic()
                                .setTopicId(client.idOf(TOPIC))
                                .setName(null))));
        Topics.create(client, "untouched", 1);
        client.call("of another topic", offsetCommit(client, GROUP, "untouched", 0, 1));

        Topics.delete(client, TOPIC);
        useTopic(client, "a deleted topic", withOldId);

        Topics.create(client, TOPIC, 1);
        Topics.awaitMetadata(client);
        useTopic(client, "a recreated topic", withOldId);
        client.call("a recreated topic", describeConfigs(OF_TOPIC, TOPIC, List.of("segment.ms")));
        client.call("a recreated topic, by its new id", fetch(client, TOPIC, 0, 0));
        keepReading(client);
    }

    private static void useTopic(RecordingClient client, String label, List<ApiMessage> withOldId) throws IOException {
        for (ApiMessage request : withOldId) {
            client.call(label + ", by its old id", request);
        }
        client.call(label, metadataOf(NEWEST_METADATA, TOPIC));
        client.call(label, listOffsets(TOPIC, 0, LATEST));
        client.call(label, DATA_BY_NAME, fetch(client, DATA_BY_NAME, TOPIC, 0, 5));
        client.call(label, describeProducers(TOPIC, 0));
        for (int sequence : new int[] {5, 7}) {
            ByteBuffer next = Batches.of(Compression.NONE, 2, 9, 0, sequence);
            client.call(label + ", sequence " + sequence, DATA_BY_NAME, produce(client, DATA_BY_NAME, TOPIC, 0, next));
        }
        client.call(label, OFFSETS_BY_NAME, offsetFetch(client, OFFSETS_BY_NAME, GROUP, TOPIC, 0));
        client.call(label + ", all", offsetFetchAll(GROUP));
        client.call(label, OFFSETS_BY_NAME, offsetCommit(client, OFFSETS_BY_NAME, GROUP, TOPIC, 1, 5, ""));
    }

    /** A consumer with automatic commits sends one before it releases the partitions of the old topic. */
    private static void keepReading(RecordingClient client) throws IOException {
        String topic = "reread";
        Topics.create(client, topic, 1);
        Topics.awaitMetadata(client);
        ConsumerMember member = new ConsumerMember(client, "rereading", "a", topic);
        member.join("before the topic is recreated");
        member.reconcile("before the topic is recreated", 1);

        Topics.delete(client, topic);
        member.awaitAssignment("the topic is deleted under a member", 0);
        Topics.create(client, topic, 2);
        Topics.awaitMetadata(client);
        member.commit("a recreated topic, before it is assigned", 0, member.epoch());
        member.reconcile("the topic is recreated", 2);
        member.commit("a recreated topic, after it is assigned", 0, member.epoch());
    }
}
