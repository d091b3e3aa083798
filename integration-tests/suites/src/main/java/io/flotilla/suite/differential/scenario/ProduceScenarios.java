package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.DataRequests.partitionData;
import static io.flotilla.suite.differential.request.DataRequests.produce;

import io.flotilla.protocol.record.Compression;
import io.flotilla.suite.differential.request.Batches;
import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Produce and InitProducerId requests, both valid and invalid. */
final class ProduceScenarios {
    private static final int ZSTD_FROM = 7;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int MAGIC_AT = 16;
    private static final int ATTRIBUTES_AT = 21;
    private static final int LAST_OFFSET_DELTA_LOW_BYTE_AT = 26;
    private static final int RECORD_COUNT_LOW_BYTE_AT = 60;
    private static final int CONTROL = 0x20;
    private static final int LOG_APPEND_TIME = 0x08;

    private ProduceScenarios() {}

    static void run(RecordingClient client) throws IOException {
        append(client);
        refuse(client);
    }

    private static void append(RecordingClient client) throws IOException {
        Topics.create(client, "appended", 6);
        for (int version : client.versions(ApiMessageType.PRODUCE)) {
            for (Compression codec : Compression.values()) {
                if (codec != Compression.ZSTD || version >= ZSTD_FROM) {
                    client.call(
                            "compressed by " + codec,
                            version,
                            produce(client, version, "appended", 0, Batches.of(codec, 3)));
                }
            }
            client.call(
                    "acks=1",
                    version,
                    produce(client, version, "appended", 1, Batches.of(1)).setAcks((short) 1));
            client.send(
                    version,
                    produce(client, version, "appended", 1, Batches.of(2)).setAcks((short) 0));
            client.call("after one with acks=0", version, produce(client, version, "appended", 1, Batches.of(1)));
            client.call("a record without time", version, produce(client, version, "appended", 2, Batches.at(-1)));
            client.call("a record of 1970", version, produce(client, version, "appended", 2, Batches.at(0)));
            client.call("a record of 0 bytes", version, produce(client, version, "appended", 2, Batches.ofBytes(0)));
            ProduceRequestData several = produce(client, version, "appended", 4, Batches.of(1));
            several.topicData()
                    .iterator()
                    .next()
                    .setPartitionData(List.of(
                            partitionData(4, Batches.of(1)),
                            partitionData(9, Batches.of(1)),
                            partitionData(5, Batches.of(2))));
            client.call("several partitions, one of which is not there", version, several);
            client.call("a large record", version, produce(client, version, "appended", 3, Batches.ofBytes(1_000_000)));
        }
    }

    private static void refuse(RecordingClient client) throws IOException {
        Topics.create(client, "refusing", 4);
        ByteBuffer good = Batches.of(2);
        for (int version : client.versions(ApiMessageType.PRODUCE)) {
            client.call("an unknown topic", version, produce(client, version, "missing", 0, good));
            client.call("an unknown partition", version, produce(client, version, "refusing", 9, good));
            client.call("a partition below 0", version, produce(client, version, "refusing", -1, good));
            client.call(
                    "acks=5",
                    version,
                    produce(client, version, "refusing", 0, good).setAcks((short) 5));
            client.call("0 bytes of records", version, produce(client, version, "refusing", 0, ByteBuffer.allocate(0)));
            client.call(
                    "no topic",
                    version,
                    new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MILLIS));
            client.call("two batches", version, produce(client, version, "refusing", 0, Batches.together(good, good)));
            client.call("a truncated batch", version, produce(client, version, "refusing", 0, good.slice(0, 70)));
            client.call(
                    "a changed byte",
                    version,
                    produce(client, version, "refusing", 0, Batches.with(good, good.limit() - 1, 9)));
            client.call("magic 1", version, produce(client, version, "refusing", 0, Batches.with(good, MAGIC_AT, 1)));
            client.call("magic 7", version, produce(client, version, "refusing", 0, Batches.with(good, MAGIC_AT, 7)));
            client.call("a control batch", version, changed(client, version, good, ATTRIBUTES_AT + 1, CONTROL));
            client.call("an unknown codec", version, changed(client, version, good, ATTRIBUTES_AT + 1, 7));
            client.call(
                    "a batch marked LogAppendTime",
                    version,
                    produce(
                            client,
                            version,
                            "refusing",
                            1,
                            Batches.withValidCrc(Batches.with(good, ATTRIBUTES_AT + 1, LOG_APPEND_TIME))));
            client.call("offsets with gaps", version, changed(client, version, good, LAST_OFFSET_DELTA_LOW_BYTE_AT, 5));
            client.call("a wrong count", version, changed(client, version, good, RECORD_COUNT_LOW_BYTE_AT, 5));
            client.call(
                    "a record that is too large",
                    version,
                    produce(client, version, "refusing", 0, Batches.ofBytes(1 << 20)));
            client.call(
                    "a record of the year 2100",
                    version,
                    produce(client, version, "refusing", 2, Batches.at(4_102_444_800_000L)));
            if (version < ZSTD_FROM) {
                client.call(
                        "zstd in an old version",
                        version,
                        produce(client, version, "refusing", 3, Batches.of(Compression.ZSTD, 1)));
            }
        }
    }

    private static ProduceRequestData changed(
            RecordingClient client, int version, ByteBuffer batch, int position, int value) {
        return produce(client, version, "refusing", 0, Batches.withValidCrc(Batches.with(batch, position, value)));
    }
}
