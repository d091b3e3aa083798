package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.AdminRequests.DELETE;
import static io.flotilla.suite.differential.request.AdminRequests.OF_TOPIC;
import static io.flotilla.suite.differential.request.AdminRequests.SET;
import static io.flotilla.suite.differential.request.AdminRequests.alterConfigs;
import static io.flotilla.suite.differential.request.AdminRequests.configChange;
import static io.flotilla.suite.differential.request.AdminRequests.newTopic;
import static io.flotilla.suite.differential.request.AdminRequests.withConfig;
import static io.flotilla.suite.differential.request.DataRequests.MAX_TIMESTAMP;
import static io.flotilla.suite.differential.request.DataRequests.describeProducers;
import static io.flotilla.suite.differential.request.DataRequests.fetch;
import static io.flotilla.suite.differential.request.DataRequests.listOffsets;
import static io.flotilla.suite.differential.request.DataRequests.produce;

import io.flotilla.protocol.record.Compression;
import io.flotilla.suite.differential.request.Batches;
import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The topic settings that make a broker change or reject batches: timestamps, compression and size. */
final class RecordFormatScenarios {
    private static final int FETCH_WITHOUT_ZSTD = 9;
    private static final long YEAR_2100 = 4_102_444_800_000L;

    private RecordFormatScenarios() {}

    static void run(RecordingClient client) throws IOException {
        client.setArbitrary("encoding"); // depends on the clock and on the compressor
        logAppendTime(client);
        timestampLimits(client);
        compression(client);
        changeSettings(client);
    }

    private static void logAppendTime(RecordingClient client) throws IOException {
        String topic = "stamped";
        Topics.create(client, withConfig(newTopic(topic, 1, 1), "message.timestamp.type", "LogAppendTime"));
        for (int version : client.versions(ApiMessageType.PRODUCE)) {
            client.call("LogAppendTime", version, produce(client, version, topic, 0, Batches.of(1)));
        }
        ByteBuffer idempotent = Batches.of(Compression.GZIP, 3, 9, 0, 0);
        client.call("LogAppendTime, compressed", produce(client, topic, 0, idempotent));
        client.call("LogAppendTime, a duplicate", produce(client, topic, 0, idempotent));
        client.call("LogAppendTime, the year 2100", produce(client, topic, 0, Batches.at(YEAR_2100)));
        client.call("LogAppendTime", fetch(client, topic, 0, 10));
        client.call("LogAppendTime", describeProducers(topic, 0));
        client.call(
                "LogAppendTime, after the producer's time", listOffsets(topic, 0, Batches.FIRST_TIMESTAMP + 60_000));
        client.call("LogAppendTime, the year 2100", listOffsets(topic, 0, YEAR_2100));
    }

    private static void timestampLimits(RecordingClient client) throws IOException {
        String topic = "timely";
        CreatableTopic limited = withConfig(newTopic(topic, 1, 1), "message.timestamp.before.max.ms", "3600000");
        Topics.create(client, withConfig(limited, "message.timestamp.after.max.ms", "3600000"));
        client.call("within the timestamp limits", produce(client, topic, 0, Batches.at(System.currentTimeMillis())));
        client.call("before the timestamp limits", produce(client, topic, 0, Batches.of(2)));
        client.call(
                "before the timestamp limits, compressed", produce(client, topic, 0, Batches.of(Compression.LZ4, 2)));
        client.call("after the timestamp limits", produce(client, topic, 0, Batches.at(YEAR_2100)));
        client.call("no timestamp despite limits", produce(client, topic, 0, Batches.at(-1)));
    }

    private static void compression(RecordingClient client) throws IOException {
        for (String type : List.of("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd")) {
            String topic = "compressed-" + type;
            String label = "compression.type=" + type;
            CreatableTopic limited = withConfig(newTopic(topic, 1, 1), "max.message.bytes", "2000");
            Topics.create(client, withConfig(limited, "compression.type", type));
            int sequence = 0;
            for (Compression codec : Compression.values()) {
                client.call(label, produce(client, topic, 0, Batches.of(codec, 2, 9, 0, sequence)));
                sequence += 2;
            }
            client.call(label, fetch(client, topic, 0, 0));
            client.call(
                    label + " in an old version", FETCH_WITHOUT_ZSTD, fetch(client, FETCH_WITHOUT_ZSTD, topic, 0, 8));
            client.call(label, listOffsets(topic, 0, MAX_TIMESTAMP));
            client.call(label + ", too large as sent", produce(client, topic, 0, Batches.ofBytes(3000)));
            if (type.equals("uncompressed")) {
                client.call(
                        label + ", too large as stored", produce(client, topic, 0, Batches.of(Compression.GZIP, 90)));
            }
        }
    }

    /** A change applies to the batches that follow it. */
    private static void changeSettings(RecordingClient client) throws IOException {
        String topic = "reformatted";
        Topics.create(client, withConfig(newTopic(topic, 1, 1), "max.message.bytes", "4000000"));
        Topics.append(client, topic, 0, Batches.of(2));
        client.call(
                "the record format",
                alterConfigs(
                        OF_TOPIC,
                        topic,
                        configChange("message.timestamp.type", SET, "LogAppendTime"),
                        configChange("compression.type", SET, "gzip")));
        Topics.awaitMetadata(client);
        client.call("after the record format has changed", produce(client, topic, 0, Batches.of(2)));
        client.call(
                "from before the record format changed",
                fetch(client, topic, 0, 0).setMaxBytes(1));
        client.call("after the record format has changed", fetch(client, topic, 0, 2));

        client.call(
                "a small segment.bytes",
                alterConfigs(
                        OF_TOPIC,
                        topic,
                        configChange("segment.bytes", SET, "1048576"),
                        configChange("compression.type", DELETE, null)));
        Topics.awaitMetadata(client);
        client.call("a batch larger than a segment", produce(client, topic, 0, Batches.ofBytes(2_000_000)));
    }
}
