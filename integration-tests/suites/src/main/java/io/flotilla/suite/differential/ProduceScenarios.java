package io.flotilla.suite.differential;

import io.flotilla.protocol.record.Compression;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.InitProducerIdRequestData;
import io.flotilla.thirdparty.kafka.common.message.InitProducerIdResponseData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData.PartitionProduceData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData.TopicProduceData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import io.flotilla.thirdparty.kafka.common.message.ProduceResponseData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Produce and InitProducerId requests, both valid and invalid. */
final class ProduceScenarios {
    private static final int BY_ID = 13;
    private static final int ZSTD_FROM = 7;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int MAGIC_AT = 16;
    private static final int ATTRIBUTES_AT = 21;
    private static final int LAST_OFFSET_DELTA_LOW_BYTE_AT = 26;
    private static final int RECORD_COUNT_LOW_BYTE_AT = 60;
    private static final int CONTROL = 0x20;
    private static final int LOG_APPEND_TIME = 0x08;

    private ProduceScenarios() {}

    static void append(RecordingClient recordingClient) throws IOException {
        recordingClient.create("appended", 6);
        for (int version : recordingClient.versions(ApiMessageType.PRODUCE)) {
            for (Compression codec : Compression.values()) {
                if (codec != Compression.ZSTD || version >= ZSTD_FROM) {
                    recordingClient.call(
                            "compressed by " + codec,
                            version,
                            to(recordingClient, version, "appended", 0, Batches.of(codec, 3)));
                }
            }
            recordingClient.call(
                    "acks=1",
                    version,
                    to(recordingClient, version, "appended", 1, Batches.of(1)).setAcks((short) 1));
            recordingClient.send(
                    version,
                    to(recordingClient, version, "appended", 1, Batches.of(2)).setAcks((short) 0));
            recordingClient.call(
                    "behind one without an answer",
                    version,
                    to(recordingClient, version, "appended", 1, Batches.of(1)));
            recordingClient.call(
                    "a record without time", version, to(recordingClient, version, "appended", 2, Batches.at(-1)));
            recordingClient.call(
                    "a record of 1970", version, to(recordingClient, version, "appended", 2, Batches.at(0)));
            recordingClient.call(
                    "a record of 0 bytes", version, to(recordingClient, version, "appended", 2, Batches.ofBytes(0)));
            ProduceRequestData several = to(recordingClient, version, "appended", 4, Batches.of(1));
            several.topicData()
                    .iterator()
                    .next()
                    .setPartitionData(
                            List.of(records(4, Batches.of(1)), records(9, Batches.of(1)), records(5, Batches.of(2))));
            recordingClient.call("several partitions, one of which is not there", version, several);
            recordingClient.call(
                    "a large record", version, to(recordingClient, version, "appended", 3, Batches.ofBytes(1_000_000)));
        }
    }

    static void refuse(RecordingClient recordingClient) throws IOException {
        recordingClient.create("refusing", 2);
        ByteBuffer good = Batches.of(2);
        for (int version : recordingClient.versions(ApiMessageType.PRODUCE)) {
            recordingClient.call("an unknown topic", version, to(recordingClient, version, "missing", 0, good));
            recordingClient.call("an unknown partition", version, to(recordingClient, version, "refusing", 9, good));
            recordingClient.call("a partition below 0", version, to(recordingClient, version, "refusing", -1, good));
            recordingClient.call(
                    "acks=5",
                    version,
                    to(recordingClient, version, "refusing", 0, good).setAcks((short) 5));
            recordingClient.call(
                    "0 bytes of records", version, to(recordingClient, version, "refusing", 0, ByteBuffer.allocate(0)));
            recordingClient.call(
                    "no topic",
                    version,
                    new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MILLIS));
            recordingClient.call(
                    "two batches", version, to(recordingClient, version, "refusing", 0, Batches.together(good, good)));
            recordingClient.call(
                    "a batch that is cut", version, to(recordingClient, version, "refusing", 0, good.slice(0, 70)));
            recordingClient.call(
                    "a changed byte",
                    version,
                    to(recordingClient, version, "refusing", 0, Batches.with(good, good.limit() - 1, 9)));
            recordingClient.call(
                    "magic 1", version, to(recordingClient, version, "refusing", 0, Batches.with(good, MAGIC_AT, 1)));
            recordingClient.call(
                    "magic 7", version, to(recordingClient, version, "refusing", 0, Batches.with(good, MAGIC_AT, 7)));
            recordingClient.call(
                    "a control batch", version, changed(recordingClient, version, good, ATTRIBUTES_AT + 1, CONTROL));
            recordingClient.call(
                    "a codec nobody knows", version, changed(recordingClient, version, good, ATTRIBUTES_AT + 1, 7));
            recordingClient.call(
                    "time of the log",
                    version,
                    to(
                            recordingClient,
                            version,
                            "refusing",
                            1,
                            Batches.withValidCrc(Batches.with(good, ATTRIBUTES_AT + 1, LOG_APPEND_TIME))));
            recordingClient.call(
                    "offsets with gaps",
                    version,
                    changed(recordingClient, version, good, LAST_OFFSET_DELTA_LOW_BYTE_AT, 5));
            recordingClient.call(
                    "a wrong count", version, changed(recordingClient, version, good, RECORD_COUNT_LOW_BYTE_AT, 5));
            recordingClient.call(
                    "a record that is too large",
                    version,
                    to(recordingClient, version, "refusing", 0, Batches.ofBytes(1 << 20)));
            recordingClient.call(
                    "a record of the year 2100",
                    version,
                    to(recordingClient, version, "refusing", 1, Batches.at(4_102_444_800_000L)));
            if (version < ZSTD_FROM) {
                recordingClient.call(
                        "a codec too new",
                        version,
                        to(recordingClient, version, "refusing", 1, Batches.of(Compression.ZSTD, 1)));
            }
        }
    }

    private static ProduceRequestData changed(
            RecordingClient recordingClient, int version, ByteBuffer batch, int position, int value) {
        return to(recordingClient, version, "refusing", 0, Batches.withValidCrc(Batches.with(batch, position, value)));
    }

    static void idempotence(RecordingClient recordingClient) throws IOException {
        recordingClient.await("producer ids", () -> hasProducerIds(recordingClient));
        for (int version : recordingClient.versions(ApiMessageType.INIT_PRODUCER_ID)) {
            recordingClient.call(
                    "usual",
                    version,
                    new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(60_000));
            recordingClient.call(
                    "an empty transactional id", version, new InitProducerIdRequestData().setTransactionalId(""));
        }
        recordingClient.create("identified", 2);
        for (int version : recordingClient.versions(ApiMessageType.PRODUCE)) {
            long id = 1000L + version;
            recordingClient.call("a producer's first batch", version, from(recordingClient, version, id, 0, 0));
            recordingClient.call("the same again", version, from(recordingClient, version, id, 0, 0));
            recordingClient.call("its next batch", version, from(recordingClient, version, id, 0, 2));
            recordingClient.call("a gap in its sequence", version, from(recordingClient, version, id, 0, 9));
            recordingClient.call("a sequence that overlaps", version, from(recordingClient, version, id, 0, 3));
            for (int sequence = 4; sequence <= 14; sequence += 2) {
                recordingClient.call("more batches", version, from(recordingClient, version, id, 0, sequence));
            }
            recordingClient.call("one sent again long after", version, from(recordingClient, version, id, 0, 0));
            recordingClient.call(
                    "a new epoch that does not begin at 0", version, from(recordingClient, version, id, 1, 16));
            recordingClient.call("a new epoch", version, from(recordingClient, version, id, 1, 0));
            recordingClient.call("an old epoch", version, from(recordingClient, version, id, 0, 16));
            recordingClient.call(
                    "a producer that nobody knows",
                    version,
                    to(recordingClient, version, "identified", 1, Batches.of(Compression.NONE, 2, id, 0, 7)));
        }
    }

    private static boolean hasProducerIds(RecordingClient recordingClient) throws IOException {
        return recordingClient
                        .callUnrecorded(
                                4,
                                new InitProducerIdRequestData().setTransactionalId(null),
                                new InitProducerIdResponseData())
                        .errorCode()
                == 0;
    }

    private static ProduceRequestData from(
            RecordingClient recordingClient, int version, long producerId, int epoch, int sequence) {
        return to(
                recordingClient,
                version,
                "identified",
                0,
                Batches.of(Compression.NONE, 2, producerId, epoch, sequence));
    }

    /** Appends records for a later scenario to read. */
    static void fill(RecordingClient recordingClient, String topic, ByteBuffer batch) throws IOException {
        ProduceResponseData response = recordingClient.callUnrecorded(
                BY_ID, to(recordingClient, BY_ID, topic, 0, batch), new ProduceResponseData());
        if (response.responses().iterator().next().partitionResponses().get(0).errorCode() != 0) {
            throw new IOException("records are not appended: " + response);
        }
    }

    private static ProduceRequestData to(
            RecordingClient recordingClient, int version, String topic, int partition, ByteBuffer batch) {
        TopicProduceData data = new TopicProduceData().setPartitionData(List.of(records(partition, batch)));
        TopicProduceDataCollection topics = new TopicProduceDataCollection();
        topics.add(version >= BY_ID ? data.setTopicId(recordingClient.idOf(topic)) : data.setName(topic));
        return new ProduceRequestData()
                .setAcks((short) -1)
                .setTimeoutMs(TIMEOUT_MILLIS)
                .setTopicData(topics);
    }

    private static PartitionProduceData records(int partition, ByteBuffer batch) {
        return new PartitionProduceData().setIndex(partition).setRecords(Batches.records(batch.duplicate()));
    }
}
