package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.AdminRequests.APPEND;
import static io.flotilla.suite.differential.request.AdminRequests.DELETE_BY_ID;
import static io.flotilla.suite.differential.request.AdminRequests.NEWEST_METADATA;
import static io.flotilla.suite.differential.request.AdminRequests.OF_TOPIC;
import static io.flotilla.suite.differential.request.AdminRequests.SET;
import static io.flotilla.suite.differential.request.AdminRequests.SUBTRACT;
import static io.flotilla.suite.differential.request.AdminRequests.alterConfigs;
import static io.flotilla.suite.differential.request.AdminRequests.configChange;
import static io.flotilla.suite.differential.request.AdminRequests.createPartitions;
import static io.flotilla.suite.differential.request.AdminRequests.deleteTopics;
import static io.flotilla.suite.differential.request.AdminRequests.describeConfigs;
import static io.flotilla.suite.differential.request.AdminRequests.describeLogDirs;
import static io.flotilla.suite.differential.request.AdminRequests.describePartitions;
import static io.flotilla.suite.differential.request.AdminRequests.electLeaders;
import static io.flotilla.suite.differential.request.AdminRequests.listReassignments;
import static io.flotilla.suite.differential.request.AdminRequests.metadataOf;
import static io.flotilla.suite.differential.request.AdminRequests.newTopic;
import static io.flotilla.suite.differential.request.AdminRequests.reassignment;
import static io.flotilla.suite.differential.request.AdminRequests.withConfig;
import static io.flotilla.suite.differential.request.DataRequests.EARLIEST;
import static io.flotilla.suite.differential.request.DataRequests.FETCH_BY_ID;
import static io.flotilla.suite.differential.request.DataRequests.LATEST;
import static io.flotilla.suite.differential.request.DataRequests.MAX_TIMESTAMP;
import static io.flotilla.suite.differential.request.DataRequests.deleteRecords;
import static io.flotilla.suite.differential.request.DataRequests.describeProducers;
import static io.flotilla.suite.differential.request.DataRequests.epochEnd;
import static io.flotilla.suite.differential.request.DataRequests.fetch;
import static io.flotilla.suite.differential.request.DataRequests.listOffsets;
import static io.flotilla.suite.differential.request.DataRequests.produce;
import static io.flotilla.suite.differential.request.GroupRequests.offsetCommit;
import static io.flotilla.suite.differential.request.GroupRequests.offsetDelete;

import io.flotilla.protocol.record.Compression;
import io.flotilla.suite.differential.request.Batches;
import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData;
import io.flotilla.thirdparty.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import io.flotilla.thirdparty.kafka.common.record.internal.MemoryRecords;
import io.flotilla.thirdparty.kafka.common.record.internal.MutableRecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Writes to, reads from and administers compacted topics, before and after records are removed. */
final class CompactedTopicScenarios {
    private static final String TOPIC = "compacted";
    private static final int RECORDS_WRITTEN = 6;
    private static final int RECORDS_KEPT = 4;

    private CompactedTopicScenarios() {}

    static void run(RecordingClient client) throws IOException {
        client.setArbitrary("encoding", "log_dir", "usable_bytes", "partition_size");
        Topics.create(client, compacted(TOPIC, "compact"));
        write(client);
        read(client);
        administer(client);
        changePolicy(client);
    }

    /** Every batch is compacted as soon as the next one has closed its segment. */
    private static CreatableTopic compacted(String name, String policy) {
        CreatableTopic topic = withConfig(newTopic(name, 1, 1), "cleanup.policy", policy);
        return withConfig(withConfig(topic, "segment.ms", "100"), "min.cleanable.dirty.ratio", "0");
    }

    private static void write(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.PRODUCE)) {
            client.call("records without a key", version, produce(client, version, TOPIC, 0, Batches.of(3)));
        }
        client.call("compressed records without a key", produce(client, TOPIC, 0, Batches.of(Compression.GZIP, 3)));
        client.call("a record with a key", produce(client, TOPIC, 0, Batches.keyed("a", "old", 0)));
        client.call("an empty key", produce(client, TOPIC, 0, Batches.keyed("", "kept", 1)));
        client.call("a record with a key", produce(client, TOPIC, 0, Batches.keyed("b", "old", 2)));
        client.call("a record with a key", produce(client, TOPIC, 0, Batches.keyed("a", "new", 3)));
        client.call("a tombstone", produce(client, TOPIC, 0, Batches.keyed("b", null, 4)));
        client.call("a record with a key", produce(client, TOPIC, 0, Batches.keyed("c", "last", 5)));
    }

    private static void read(RecordingClient client) throws IOException {
        client.await("compaction", () -> consume(client, 0).size() == RECORDS_KEPT);
        client.note(ApiMessageType.FETCH, "a compacted partition", consume(client, 0));
        client.note(ApiMessageType.FETCH, "from a record that compaction removed", consume(client, 2));
        for (long time : new long[] {LATEST, EARLIEST, MAX_TIMESTAMP, 0, Batches.FIRST_TIMESTAMP + 2000}) {
            client.call("time " + time + " in a compacted partition", listOffsets(TOPIC, 0, time));
        }
        client.call("a compacted partition", epochEnd(TOPIC, 0, -1, Topics.leaderEpoch(client, TOPIC)));
    }

    /** Reads to the end as a consumer does. How many batches each response has depends on the broker's segments. */
    private static List<String> consume(RecordingClient client, long from) throws IOException {
        List<String> consumed = new ArrayList<>();
        long position = from;
        for (int fetches = 0; fetches < RECORDS_WRITTEN; fetches++) {
            FetchResponseData response =
                    client.callUnrecorded(FETCH_BY_ID, fetch(client, TOPIC, 0, position), new FetchResponseData());
            var records = (MemoryRecords)
                    response.responses().get(0).partitions().get(0).records();
            for (MutableRecordBatch batch : records.batches()) {
                for (var record : batch) {
                    if (record.offset() >= position) {
                        consumed.add(
                                record.offset() + " at " + record.timestamp() + ": " + record.valueSize() + " bytes");
                    }
                }
                position = batch.nextOffset();
            }
        }
        return consumed;
    }

    private static void administer(RecordingClient client) throws IOException {
        String label = "a compacted topic";
        for (int version : client.versions(ApiMessageType.DELETE_RECORDS)) {
            for (long offset : new long[] {0, 2, LATEST, 99}) {
                client.call(label + ", offset " + offset, version, deleteRecords(TOPIC, 0, offset));
            }
        }
        client.call(label, metadataOf(NEWEST_METADATA, TOPIC));
        client.call(label, describePartitions(TOPIC));
        client.call(label, describeConfigs(OF_TOPIC, TOPIC, List.of("cleanup.policy", "min.cleanable.dirty.ratio")));
        client.call(label, describeLogDirs(TOPIC, 0));
        client.call(label, describeProducers(TOPIC, 0));
        client.call(label, reassignment(TOPIC, 0, List.of(1)));
        client.call(label, listReassignments(TOPIC, 0));
        client.call(label, electLeaders(TOPIC, 0));
        client.call(label, createPartitions(TOPIC, 2));
        Topics.awaitLeaders(client, TOPIC, 2);
        client.call("a new partition of a compacted topic", produce(client, TOPIC, 1, Batches.of(1)));
        Groups.coordinator(client, "compacted").call(label, offsetCommit(client, "compacted", TOPIC, 0, 2));
        client.call(label, offsetDelete("compacted", TOPIC, 0));
        client.call(
                "a minimum lag above the maximum",
                alterConfigs(
                        OF_TOPIC,
                        TOPIC,
                        configChange("min.compaction.lag.ms", SET, "2000"),
                        configChange("max.compaction.lag.ms", SET, "1000")));
        client.call(label, deleteTopics(DELETE_BY_ID, TOPIC));
    }

    private static void changePolicy(RecordingClient client) throws IOException {
        String topic = "policies";
        Topics.create(client, compacted(topic, "compact"));
        Topics.append(client, topic, 0, Batches.keyed("a", "1", 0));
        Topics.append(client, topic, 0, Batches.keyed("b", "2", 1));
        Topics.append(client, topic, 0, Batches.keyed("c", "3", 2));
        int offset = 1;
        for (AlterableConfig change : List.of(
                configChange("cleanup.policy", APPEND, "delete"),
                configChange("cleanup.policy", SUBTRACT, "compact"),
                configChange("cleanup.policy", SUBTRACT, "delete"))) {
            String label = "cleanup.policy, change " + offset;
            client.call(label, alterConfigs(OF_TOPIC, topic, change));
            Topics.awaitMetadata(client);
            client.call(label, describeConfigs(OF_TOPIC, topic, List.of("cleanup.policy")));
            client.call(label, deleteRecords(topic, 0, offset++));
            client.call(label + ", a record without a key", produce(client, topic, 0, Batches.of(1)));
        }
    }
}
