package io.flotilla.suite.differential;

import io.flotilla.protocol.record.Compression;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.DeleteRecordsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import io.flotilla.thirdparty.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchPartition;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchTopic;
import io.flotilla.thirdparty.kafka.common.message.ListOffsetsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.flotilla.thirdparty.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.flotilla.thirdparty.kafka.common.message.ListOffsetsResponseData;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.MetadataResponseData;
import io.flotilla.thirdparty.kafka.common.message.OffsetForLeaderEpochRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import io.flotilla.thirdparty.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import io.flotilla.thirdparty.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopicCollection;
import java.io.IOException;
import java.util.List;

/** Fetch, ListOffsets, OffsetForLeaderEpoch and DeleteRecords requests. */
final class ReadScenarios {
    private static final String TOPIC = "read";
    private static final int FETCH_BY_ID = 13;
    private static final int BYTES_MAX = 1 << 20;
    private static final int SESSIONS_FROM = 7;
    private static final int EPOCHS_FROM = 9;

    /** The milliseconds between the timestamps of consecutive records in a batch. */
    private static final long SECOND = 1000;

    private ReadScenarios() {}

    static void fetch(RecordingClient recordingClient) throws IOException {
        fill(recordingClient);
        int epoch = epochOf(recordingClient);
        for (int version : recordingClient.versions(ApiMessageType.FETCH)) {
            recordingClient.call("from the beginning", version, read(recordingClient, version, TOPIC, 0, 0));
            recordingClient.call("from the middle of a batch", version, read(recordingClient, version, TOPIC, 0, 4));
            recordingClient.call("from the end", version, read(recordingClient, version, TOPIC, 0, 12));
            recordingClient.call("behind the end", version, read(recordingClient, version, TOPIC, 0, 13));
            recordingClient.call("from below 0", version, read(recordingClient, version, TOPIC, 0, -1));
            recordingClient.call("of an empty partition", version, read(recordingClient, version, TOPIC, 1, 0));
            recordingClient.call("of an unknown partition", version, read(recordingClient, version, TOPIC, 9, 0));
            recordingClient.call("of an unknown topic", version, read(recordingClient, version, "missing", 0, 0));
            recordingClient.call("of nothing", version, request());
            recordingClient.call(
                    "committed transactions",
                    version,
                    read(recordingClient, version, TOPIC, 0, 0).setIsolationLevel((byte) 1));
            recordingClient.call(
                    "one byte",
                    version,
                    read(recordingClient, version, TOPIC, 0, 0).setMaxBytes(1));
            FetchRequestData both = read(recordingClient, version, TOPIC, 1, 0);
            both.topics().get(0).setPartitions(List.of(partition(1, 0), partition(0, 9), partition(7, 0)));
            recordingClient.call("several partitions", version, both);
            FetchRequestData partly = read(recordingClient, version, TOPIC, 0, 0);
            partly.topics().get(0).partitions().get(0).setPartitionMaxBytes(1);
            recordingClient.call("one byte of a partition", version, partly);
            if (version >= SESSIONS_FROM) {
                recordingClient.call(
                        "a session",
                        version,
                        read(recordingClient, version, TOPIC, 0, 0).setSessionEpoch(0));
                recordingClient.call(
                        "a session nobody knows",
                        version,
                        read(recordingClient, version, TOPIC, 0, 0)
                                .setSessionId(77)
                                .setSessionEpoch(3));
            }
            if (version >= EPOCHS_FROM) {
                recordingClient.call(
                        "with the leader's epoch",
                        version,
                        knowing(read(recordingClient, version, TOPIC, 0, 0), epoch));
                recordingClient.call(
                        "with an epoch to come",
                        version,
                        knowing(read(recordingClient, version, TOPIC, 0, 0), epoch + 9));
            }
        }
    }

    private static void fill(RecordingClient recordingClient) throws IOException {
        recordingClient.create(TOPIC, 2);
        for (Compression codec : List.of(Compression.NONE, Compression.GZIP, Compression.LZ4, Compression.NONE)) {
            ProduceScenarios.fill(recordingClient, TOPIC, Batches.of(codec, 3));
        }
    }

    /**
     * Returns the leader epoch from the metadata, once the leader accepts it. The metadata can lag right after an
     * election.
     */
    private static int epochOf(RecordingClient recordingClient) throws IOException {
        recordingClient.await(
                "the leader's epoch to be told", () -> isEpoch(recordingClient, reportedEpoch(recordingClient)));
        return reportedEpoch(recordingClient);
    }

    private static boolean isEpoch(RecordingClient recordingClient, int epoch) throws IOException {
        return recordingClient
                        .callUnrecorded(4, knowing(offset(TOPIC, 0, -1), epoch), new ListOffsetsResponseData())
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .errorCode()
                == 0;
    }

    private static int reportedEpoch(RecordingClient recordingClient) throws IOException {
        return recordingClient
                .callUnrecorded(
                        9,
                        new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(TOPIC))),
                        new MetadataResponseData())
                .topics()
                .find(TOPIC)
                .partitions()
                .get(0)
                .leaderEpoch();
    }

    private static FetchRequestData request() {
        return new FetchRequestData().setMaxBytes(BYTES_MAX).setMinBytes(0);
    }

    private static FetchRequestData read(
            RecordingClient recordingClient, int version, String topic, int partition, long offset) {
        FetchTopic asked = new FetchTopic().setPartitions(List.of(partition(partition, offset)));
        return request()
                .setTopics(List.of(
                        version >= FETCH_BY_ID
                                ? asked.setTopicId(recordingClient.idOf(topic))
                                : asked.setTopic(topic)));
    }

    private static FetchPartition partition(int partition, long offset) {
        return new FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(BYTES_MAX);
    }

    private static FetchRequestData knowing(FetchRequestData request, int epoch) {
        request.topics().get(0).partitions().get(0).setCurrentLeaderEpoch(epoch);
        return request;
    }

    static void findOffsets(RecordingClient recordingClient) throws IOException {
        int epoch = epochOf(recordingClient);
        for (int version : recordingClient.versions(ApiMessageType.LIST_OFFSETS)) {
            for (long time = -7; time < 0; time++) {
                recordingClient.call("special time " + time, version, offset(TOPIC, 0, time));
                recordingClient.call(
                        "special time " + time + " in an empty partition", version, offset(TOPIC, 1, time));
            }
            recordingClient.call("a record's time", version, offset(TOPIC, 0, Batches.FIRST_TIMESTAMP + SECOND));
            recordingClient.call(
                    "between two records", version, offset(TOPIC, 0, Batches.FIRST_TIMESTAMP + SECOND + 1));
            recordingClient.call("before all records", version, offset(TOPIC, 0, 0));
            recordingClient.call("after all records", version, offset(TOPIC, 0, Batches.FIRST_TIMESTAMP + 9 * SECOND));
            recordingClient.call("a time in an empty partition", version, offset(TOPIC, 1, 0));
            recordingClient.call("an unknown partition", version, offset(TOPIC, 9, -1));
            recordingClient.call("an unknown topic", version, offset("missing", 0, -1));
            recordingClient.call("nothing", version, new ListOffsetsRequestData().setReplicaId(-1));
            if (version >= 2) {
                recordingClient.call(
                        "committed transactions", version, offset(TOPIC, 0, -1).setIsolationLevel((byte) 1));
            }
            if (version >= 4) {
                recordingClient.call("with the leader's epoch", version, knowing(offset(TOPIC, 0, -1), epoch));
                recordingClient.call("with an epoch to come", version, knowing(offset(TOPIC, 0, -1), epoch + 9));
            }
        }
    }

    private static ListOffsetsRequestData offset(String topic, int partition, long timestamp) {
        return new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsTopic()
                        .setName(topic)
                        .setPartitions(List.of(new ListOffsetsPartition()
                                .setPartitionIndex(partition)
                                .setTimestamp(timestamp)))));
    }

    private static ListOffsetsRequestData knowing(ListOffsetsRequestData request, int epoch) {
        request.topics().get(0).partitions().get(0).setCurrentLeaderEpoch(epoch);
        return request;
    }

    static void endOfEpochs(RecordingClient recordingClient) throws IOException {
        int epoch = epochOf(recordingClient);
        for (int version : recordingClient.versions(ApiMessageType.OFFSET_FOR_LEADER_EPOCH)) {
            recordingClient.call("the present epoch", version, end(TOPIC, 0, -1, epoch));
            recordingClient.call("an epoch to come", version, end(TOPIC, 0, -1, epoch + 9));
            recordingClient.call("no epoch", version, end(TOPIC, 0, -1, -1));
            recordingClient.call("of an empty partition", version, end(TOPIC, 1, -1, epoch));
            recordingClient.call("knowing the leader's epoch", version, end(TOPIC, 0, epoch, epoch));
            recordingClient.call("knowing an epoch to come", version, end(TOPIC, 0, epoch + 9, epoch));
            recordingClient.call("of an unknown partition", version, end(TOPIC, 9, -1, epoch));
            recordingClient.call("of an unknown topic", version, end("missing", 0, -1, epoch));
            recordingClient.call("of nothing", version, new OffsetForLeaderEpochRequestData());
        }
    }

    static void delete(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.DELETE_RECORDS)) {
            recordingClient.call("usual", version, deletion(TOPIC, 0, 1 + version));
            recordingClient.call("what is gone", version, deletion(TOPIC, 0, 1));
            recordingClient.call("behind the end", version, deletion(TOPIC, 0, 99));
            recordingClient.call("below -1", version, deletion(TOPIC, 0, -2));
            recordingClient.call("of an unknown partition", version, deletion(TOPIC, 9, 1));
            recordingClient.call("of an unknown topic", version, deletion("missing", 0, 1));
            recordingClient.call("of nothing", version, new DeleteRecordsRequestData());
        }
        readOn(recordingClient, "part of a log that is gone");
        for (int version : recordingClient.versions(ApiMessageType.DELETE_RECORDS)) {
            recordingClient.call("all", version, deletion(TOPIC, 0, -1));
        }
        readOn(recordingClient, "a log that is gone");
    }

    /** Reads from a partition whose records were deleted, in the latest request versions. */
    private static void readOn(RecordingClient recordingClient, String special) throws IOException {
        int fetch = newest(recordingClient, ApiMessageType.FETCH);
        recordingClient.call(special, fetch, read(recordingClient, fetch, TOPIC, 0, 0));
        recordingClient.call("the end of " + special, fetch, read(recordingClient, fetch, TOPIC, 0, 12));
        int list = newest(recordingClient, ApiMessageType.LIST_OFFSETS);
        for (long time : new long[] {-1, -2, -3, -4, 0, Batches.FIRST_TIMESTAMP + SECOND}) {
            recordingClient.call("time " + time + " in " + special, list, offset(TOPIC, 0, time));
        }
        int epoch = epochOf(recordingClient);
        int end = newest(recordingClient, ApiMessageType.OFFSET_FOR_LEADER_EPOCH);
        recordingClient.call(special, end, end(TOPIC, 0, -1, epoch));
    }

    private static int newest(RecordingClient recordingClient, ApiMessageType type) {
        int[] versions = recordingClient.versions(type);
        return versions[versions.length - 1];
    }

    private static DeleteRecordsRequestData deletion(String topic, int partition, long offset) {
        return new DeleteRecordsRequestData()
                .setTimeoutMs(30_000)
                .setTopics(List.of(new DeleteRecordsTopic()
                        .setName(topic)
                        .setPartitions(List.of(new DeleteRecordsPartition()
                                .setPartitionIndex(partition)
                                .setOffset(offset)))));
    }

    private static OffsetForLeaderEpochRequestData end(String topic, int partition, int known, int epoch) {
        OffsetForLeaderTopicCollection topics = new OffsetForLeaderTopicCollection();
        topics.add(new OffsetForLeaderTopic()
                .setTopic(topic)
                .setPartitions(List.of(new OffsetForLeaderPartition()
                        .setPartition(partition)
                        .setCurrentLeaderEpoch(known)
                        .setLeaderEpoch(epoch))));
        return new OffsetForLeaderEpochRequestData().setTopics(topics);
    }
}
