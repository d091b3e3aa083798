package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.DataRequests.FETCH_BY_ID;
import static io.flotilla.suite.differential.request.DataRequests.deleteRecords;
import static io.flotilla.suite.differential.request.DataRequests.emptyFetch;
import static io.flotilla.suite.differential.request.DataRequests.epochEnd;
import static io.flotilla.suite.differential.request.DataRequests.fetch;
import static io.flotilla.suite.differential.request.DataRequests.fetchPartition;
import static io.flotilla.suite.differential.request.DataRequests.listOffsets;
import static io.flotilla.suite.differential.request.DataRequests.withLeaderEpoch;

import io.flotilla.protocol.record.Compression;
import io.flotilla.suite.differential.request.Batches;
import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.DeleteRecordsRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData;
import io.flotilla.thirdparty.kafka.common.message.ListOffsetsRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetForLeaderEpochRequestData;
import java.io.IOException;
import java.util.List;

/** Fetch, ListOffsets, OffsetForLeaderEpoch and DeleteRecords requests. */
final class ReadScenarios {
    private static final String TOPIC = "read";
    private static final int SESSIONS_FROM = 7;
    private static final int EPOCHS_FROM = 9;

    /** The milliseconds between the timestamps of consecutive records in a batch. */
    private static final long SECOND = 1000;

    private ReadScenarios() {}

    static void run(RecordingClient client) throws IOException {
        fetchRecords(client);
        limitBytes(client);
        waitForRecords(client);
        fetchIncrementally(client);
        findOffsets(client);
        endOfEpochs(client);
        delete(client);
    }

    private static void fetchRecords(RecordingClient client) throws IOException {
        fillTopic(client);
        int epoch = Topics.leaderEpoch(client, TOPIC);
        for (int version : client.versions(ApiMessageType.FETCH)) {
            client.call("from the beginning", version, fetch(client, version, TOPIC, 0, 0));
            client.call("from the middle of a batch", version, fetch(client, version, TOPIC, 0, 4));
            client.call("from the end", version, fetch(client, version, TOPIC, 0, 12));
            client.call("after the end", version, fetch(client, version, TOPIC, 0, 13));
            client.call("from below 0", version, fetch(client, version, TOPIC, 0, -1));
            client.call("of an empty partition", version, fetch(client, version, TOPIC, 1, 0));
            client.call("of an unknown partition", version, fetch(client, version, TOPIC, 9, 0));
            client.call("of an unknown topic", version, fetch(client, version, "missing", 0, 0));
            client.call("of nothing", version, emptyFetch());
            client.call(
                    "committed transactions",
                    version,
                    fetch(client, version, TOPIC, 0, 0).setIsolationLevel((byte) 1));
            client.call("one byte", version, fetch(client, version, TOPIC, 0, 0).setMaxBytes(1));
            FetchRequestData both = fetch(client, version, TOPIC, 1, 0);
            both.topics()
                    .get(0)
                    .setPartitions(List.of(fetchPartition(1, 0), fetchPartition(0, 9), fetchPartition(7, 0)));
            client.call("several partitions", version, both);
            FetchRequestData partly = fetch(client, version, TOPIC, 0, 0);
            partly.topics().get(0).partitions().get(0).setPartitionMaxBytes(1);
            client.call("one byte of a partition", version, partly);
            if (version >= SESSIONS_FROM) {
                client.call(
                        "a session",
                        version,
                        fetch(client, version, TOPIC, 0, 0).setSessionEpoch(0));
                client.call(
                        "an unknown session",
                        version,
                        fetch(client, version, TOPIC, 0, 0).setSessionId(77).setSessionEpoch(3));
            }
            if (version >= EPOCHS_FROM) {
                client.call(
                        "with the leader's epoch",
                        version,
                        withLeaderEpoch(fetch(client, version, TOPIC, 0, 0), epoch));
                client.call(
                        "with a future epoch",
                        version,
                        withLeaderEpoch(fetch(client, version, TOPIC, 0, 0), epoch + 9));
            }
        }
    }

    private static void fillTopic(RecordingClient client) throws IOException {
        Topics.create(client, TOPIC, 2);
        for (Compression codec : List.of(Compression.NONE, Compression.GZIP, Compression.LZ4, Compression.NONE)) {
            Topics.append(client, TOPIC, 0, Batches.of(codec, 3));
        }
    }

    /** Only the first batch of a response may exceed its limits. */
    private static void limitBytes(RecordingClient client) throws IOException {
        Topics.create(client, "large", 3);
        Topics.append(client, "large", 0, Batches.ofBytes(700_000));
        Topics.append(client, "large", 1, Batches.ofBytes(700_000));
        Topics.append(client, "large", 2, Batches.of(1));
        for (int bytes : new int[] {0, 1000, 1_000_000, 1_500_000}) {
            FetchRequestData request = fetch(client, "large", 0, 0).setMaxBytes(bytes);
            request.topics()
                    .get(0)
                    .setPartitions(List.of(fetchPartition(0, 0), fetchPartition(1, 0), fetchPartition(2, 0)));
            client.call("large batches, max_bytes " + bytes, request);
            request.topics()
                    .get(0)
                    .setPartitions(List.of(fetchPartition(2, 0), fetchPartition(1, 0), fetchPartition(0, 1)));
            client.call("a small batch first, max_bytes " + bytes, request);
            request.setMaxBytes(Integer.MAX_VALUE);
            request.topics().get(0).partitions().forEach(partition -> partition.setPartitionMaxBytes(bytes));
            client.call("a small batch first, partition_max_bytes " + bytes, request);
        }
        FetchRequestData twice = fetch(client, "large", 2, 0);
        twice.topics().get(0).setPartitions(List.of(fetchPartition(2, 1), fetchPartition(2, 0)));
        client.call("one partition twice", twice);
    }

    /** A fetch that waits longer than the connection's read timeout would show as a failure. */
    private static void waitForRecords(RecordingClient client) throws IOException {
        Topics.create(client, "awaited", 1);
        client.call(
                "until the wait is over",
                fetch(client, "awaited", 0, 0).setMinBytes(1).setMaxWaitMs(100));
        client.call(
                "an error ends the wait",
                fetch(client, "awaited", 0, 5).setMinBytes(1).setMaxWaitMs(60_000));
        RecordingClient waiting = client.connect(1);
        waiting.send(
                FETCH_BY_ID, fetch(client, "awaited", 0, 0).setMinBytes(1000).setMaxWaitMs(60_000));
        Topics.append(client, "awaited", 0, Batches.of(1));
        Topics.append(client, "awaited", 0, Batches.ofBytes(1000));
        waiting.record(
                "until min_bytes have arrived", FETCH_BY_ID, waiting.receive(FETCH_BY_ID, new FetchResponseData()));
    }

    private static void fetchIncrementally(RecordingClient client) throws IOException {
        Topics.create(client, "incremental", 2);
        FetchRequestData full = fetch(client, "incremental", 0, 0).setSessionEpoch(0);
        full.topics().get(0).setPartitions(List.of(fetchPartition(0, 0), fetchPartition(1, 0)));
        int id = client.call("the start of a session", FETCH_BY_ID, full, new FetchResponseData())
                .sessionId();
        client.call(
                "a session without news",
                FETCH_BY_ID,
                emptyFetch().setSessionId(id).setSessionEpoch(1));
        Topics.append(client, "incremental", 1, Batches.of(1));
        client.call(
                "a session with a new record",
                FETCH_BY_ID,
                emptyFetch().setSessionId(id).setSessionEpoch(2));
        client.call(
                "a session at the same offset",
                FETCH_BY_ID,
                emptyFetch().setSessionId(id).setSessionEpoch(3));
        client.call(
                "a session at the next offset",
                FETCH_BY_ID,
                fetch(client, "incremental", 1, 1).setSessionId(id).setSessionEpoch(4));
        client.call(
                "a session with an old epoch",
                FETCH_BY_ID,
                emptyFetch().setSessionId(id).setSessionEpoch(4));
        client.call(
                "a session after the end",
                FETCH_BY_ID,
                fetch(client, "incremental", 0, 9).setSessionId(id).setSessionEpoch(5));
        client.call(
                "the end of a session",
                FETCH_BY_ID,
                emptyFetch().setSessionId(id).setSessionEpoch(-1));
        client.call(
                "a session that has ended",
                FETCH_BY_ID,
                emptyFetch().setSessionId(id).setSessionEpoch(6));
    }

    private static void findOffsets(RecordingClient client) throws IOException {
        int epoch = Topics.leaderEpoch(client, TOPIC);
        for (int version : client.versions(ApiMessageType.LIST_OFFSETS)) {
            for (long time = -7; time < 0; time++) {
                client.call("special time " + time, version, listOffsets(TOPIC, 0, time));
                client.call("special time " + time + " in an empty partition", version, listOffsets(TOPIC, 1, time));
            }
            client.call("a record's time", version, listOffsets(TOPIC, 0, Batches.FIRST_TIMESTAMP + SECOND));
            client.call("between two records", version, listOffsets(TOPIC, 0, Batches.FIRST_TIMESTAMP + SECOND + 1));
            client.call("before all records", version, listOffsets(TOPIC, 0, 0));
            client.call("after all records", version, listOffsets(TOPIC, 0, Batches.FIRST_TIMESTAMP + 9 * SECOND));
            client.call("a time in an empty partition", version, listOffsets(TOPIC, 1, 0));
            client.call("an unknown partition", version, listOffsets(TOPIC, 9, -1));
            client.call("an unknown topic", version, listOffsets("missing", 0, -1));
            client.call("nothing", version, new ListOffsetsRequestData().setReplicaId(-1));
            if (version >= 2) {
                client.call(
                        "committed transactions",
                        version,
                        listOffsets(TOPIC, 0, -1).setIsolationLevel((byte) 1));
            }
            if (version >= 4) {
                client.call("with the leader's epoch", version, withLeaderEpoch(listOffsets(TOPIC, 0, -1), epoch));
                client.call("with a future epoch", version, withLeaderEpoch(listOffsets(TOPIC, 0, -1), epoch + 9));
            }
        }
    }

    private static void endOfEpochs(RecordingClient client) throws IOException {
        int epoch = Topics.leaderEpoch(client, TOPIC);
        for (int version : client.versions(ApiMessageType.OFFSET_FOR_LEADER_EPOCH)) {
            client.call("the present epoch", version, epochEnd(TOPIC, 0, -1, epoch));
            client.call("a future epoch", version, epochEnd(TOPIC, 0, -1, epoch + 9));
            client.call("epoch 0", version, epochEnd(TOPIC, 0, -1, 0));
            client.call("epoch 0 of an empty partition", version, epochEnd(TOPIC, 1, -1, 0));
            client.call("no epoch", version, epochEnd(TOPIC, 0, -1, -1));
            client.call("of an empty partition", version, epochEnd(TOPIC, 1, -1, epoch));
            client.call("knowing the leader's epoch", version, epochEnd(TOPIC, 0, epoch, epoch));
            client.call("knowing a future epoch", version, epochEnd(TOPIC, 0, epoch + 9, epoch));
            client.call("of an unknown partition", version, epochEnd(TOPIC, 9, -1, epoch));
            client.call("of an unknown topic", version, epochEnd("missing", 0, -1, epoch));
            client.call("of nothing", version, new OffsetForLeaderEpochRequestData());
        }
    }

    private static void delete(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.DELETE_RECORDS)) {
            client.call("usual", version, deleteRecords(TOPIC, 0, 1 + version));
            client.call("already deleted records", version, deleteRecords(TOPIC, 0, 1));
            client.call("after the end", version, deleteRecords(TOPIC, 0, 99));
            client.call("below -1", version, deleteRecords(TOPIC, 0, -2));
            client.call("of an unknown partition", version, deleteRecords(TOPIC, 9, 1));
            client.call("of an unknown topic", version, deleteRecords("missing", 0, 1));
            client.call("of nothing", version, new DeleteRecordsRequestData());
        }
        readOn(client, "a partly deleted log");
        for (int version : client.versions(ApiMessageType.DELETE_RECORDS)) {
            client.call("all", version, deleteRecords(TOPIC, 0, -1));
        }
        readOn(client, "a fully deleted log");
    }

    /** Reads from a partition whose records were deleted, in the latest request versions. */
    private static void readOn(RecordingClient client, String label) throws IOException {

        client.call(label, fetch(client, TOPIC, 0, 0));
        client.call("the end of " + label, fetch(client, TOPIC, 0, 12));

        for (long time : new long[] {-1, -2, -3, -4, 0, Batches.FIRST_TIMESTAMP + SECOND}) {
            client.call("time " + time + " in " + label, listOffsets(TOPIC, 0, time));
        }
        int epoch = Topics.leaderEpoch(client, TOPIC);

        client.call(label, epochEnd(TOPIC, 0, -1, epoch));
    }
}
