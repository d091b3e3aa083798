package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.DataRequests.LATEST;
import static io.flotilla.suite.differential.request.DataRequests.deleteRecords;
import static io.flotilla.suite.differential.request.DataRequests.describeProducers;
import static io.flotilla.suite.differential.request.DataRequests.produce;

import io.flotilla.protocol.record.Compression;
import io.flotilla.suite.differential.request.Batches;
import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.InitProducerIdRequestData;
import io.flotilla.thirdparty.kafka.common.message.InitProducerIdResponseData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Idempotent producers: InitProducerId, the sequence numbers in Produce requests, and DescribeProducers. */
final class ProducerStateScenarios {
    private static final int INIT_WITH_EPOCH = 3;
    private static final int EPOCH_AT = 51;
    private static final int SEQUENCE_AT = 53;

    private ProducerStateScenarios() {}

    static void run(RecordingClient client) throws IOException {
        idempotence(client);
        unusualSequences(client);
        describe(client);
    }

    private static void idempotence(RecordingClient client) throws IOException {
        client.await("producer ids", () -> hasProducerIds(client));
        for (int version : client.versions(ApiMessageType.INIT_PRODUCER_ID)) {
            client.call(
                    "usual",
                    version,
                    new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(60_000));
            client.call("an empty transactional id", version, new InitProducerIdRequestData().setTransactionalId(""));
        }
        Topics.create(client, "identified", 2);
        for (int version : client.versions(ApiMessageType.PRODUCE)) {
            long id = 1000L + version;
            client.call("a producer's first batch", version, from(client, version, id, 0, 0));
            client.call("a duplicate batch", version, from(client, version, id, 0, 0));
            client.call("its next batch", version, from(client, version, id, 0, 2));
            client.call("a gap in its sequence", version, from(client, version, id, 0, 9));
            client.call("a sequence that overlaps", version, from(client, version, id, 0, 3));
            for (int sequence = 4; sequence <= 14; sequence += 2) {
                client.call("more batches", version, from(client, version, id, 0, sequence));
            }
            client.call("a duplicate of an old batch", version, from(client, version, id, 0, 0));
            client.call("a new epoch that does not begin at 0", version, from(client, version, id, 1, 16));
            client.call("a new epoch", version, from(client, version, id, 1, 0));
            client.call("an old epoch", version, from(client, version, id, 0, 16));
            client.call(
                    "an unknown producer",
                    version,
                    produce(client, version, "identified", 1, Batches.of(Compression.NONE, 2, id, 0, 7)));
        }
    }

    private static boolean hasProducerIds(RecordingClient client) throws IOException {
        return client.callUnrecorded(
                                4,
                                new InitProducerIdRequestData().setTransactionalId(null),
                                new InitProducerIdResponseData())
                        .errorCode()
                == 0;
    }

    private static ProduceRequestData from(
            RecordingClient client, int version, long producerId, int epoch, int sequence) {
        return produce(client, version, "identified", 0, Batches.of(Compression.NONE, 2, producerId, epoch, sequence));
    }

    private static void unusualSequences(RecordingClient client) throws IOException {
        String topic = "sequences";
        Topics.create(client, topic, 3);
        client.call(
                "a producer that has an id",
                INIT_WITH_EPOCH,
                new InitProducerIdRequestData()
                        .setTransactionalId(null)
                        .setProducerId(5)
                        .setProducerEpoch((short) 1));
        client.call(
                "an id without an epoch",
                INIT_WITH_EPOCH,
                new InitProducerIdRequestData().setTransactionalId(null).setProducerId(5));
        client.call("a first batch in a later epoch", produce(client, topic, 0, batch(1, 3, 40)));
        client.call("the batch after a first one in mid-sequence", produce(client, topic, 0, batch(1, 3, 42)));
        client.call("the batch before a first one in mid-sequence", produce(client, topic, 0, batch(1, 3, 38)));
        client.call("a sequence that wraps around", produce(client, topic, 0, batch(2, 0, Integer.MAX_VALUE)));
        client.call("the batch after a wraparound", produce(client, topic, 0, batch(2, 0, 1)));

        client.call("the last epoch", produce(client, topic, 0, batch(4, Short.MAX_VALUE, 0)));

        client.call("all of a producer's records", deleteRecords(topic, 0, LATEST));
        client.call("a duplicate of deleted records", produce(client, topic, 0, batch(1, 3, 42)));
        client.call("a gap after deleted records", produce(client, topic, 0, batch(1, 3, 50)));
        client.call("the batch after deleted records", produce(client, topic, 0, batch(1, 3, 44)));
        client.call("a producer without a sequence", produce(client, topic, 1, batch(3, 0, -1)));
        client.call("a producer without an epoch", produce(client, topic, 2, batch(5, -1, 0)));
    }

    private static void describe(RecordingClient client) throws IOException {
        String topic = "producers";
        Topics.create(client, topic, 2);
        client.recording().alias(7L, "7");
        client.recording().alias(8L, "8");
        Topics.append(client, topic, 0, batch(7, 0, 0));
        Topics.append(client, topic, 0, batch(7, 0, 2));
        Topics.append(client, topic, 0, batch(8, 2, 0));
        Topics.append(client, topic, 1, Batches.of(1));
        client.call("usual", describeProducers(topic, 0, 1));
        client.call("of an unknown partition", describeProducers(topic, 9, -1));
        client.call("of an unknown topic", describeProducers("missing", 0));
        client.call("of an invalid name", describeProducers("no topic!", 0));
        client.call("of no partition", describeProducers(topic));
    }

    /** Builds a batch of two records, even with numbers that no producer would send. */
    private static ByteBuffer batch(long producerId, int epoch, int sequence) {
        ByteBuffer batch = Batches.of(Compression.NONE, 2, producerId, 0, 0);
        return Batches.withValidCrc(batch.putShort(EPOCH_AT, (short) epoch).putInt(SEQUENCE_AT, sequence));
    }
}
