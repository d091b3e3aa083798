package io.flotilla.broker.grpc;

import static io.flotilla.broker.grpc.WireClient.assertRefused;
import static io.flotilla.broker.grpc.WireClient.flipped;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import io.flotilla.protocol.v1.AppendRequest;
import io.flotilla.protocol.v1.CreateTopicRequest;
import io.flotilla.protocol.v1.DeleteTopicRequest;
import io.flotilla.protocol.v1.DescribeTopicsRequest;
import io.flotilla.protocol.v1.ReadRequest;
import io.flotilla.protocol.v1.Record;
import io.flotilla.protocol.v1.RecordList;
import io.flotilla.protocol.v1.TopicPartition;
import io.grpc.Status;
import org.junit.jupiter.api.Test;

/** These tests send bad requests to the broker of {@link BrokerServicesTest}, which runs them. */
abstract class RefusalCases {
    private final WireClient client;

    RefusalCases(WireClient client) {
        this.client = client;
    }

    @Test
    void shouldRefuseBadRequestsWithTypedErrors() {
        TopicPartition partition = client.createTopic("bad-input", 1);
        client.append(partition, "a");
        ByteString corrupt = ByteString.copyFrom(flipped(WireClient.batch("a")));

        assertRefused(
                () -> client.append(WireClient.partition("nowhere", 0), "a"),
                Status.Code.NOT_FOUND,
                "ERROR_REASON_UNKNOWN_TOPIC");
        assertRefused(
                () -> client.append(WireClient.partition("bad-input", 1), "a"),
                Status.Code.NOT_FOUND,
                "ERROR_REASON_UNKNOWN_PARTITION");
        assertRefused(
                () -> client.append(WireClient.partition("bad-input", -1), "a"),
                Status.Code.NOT_FOUND,
                "ERROR_REASON_UNKNOWN_PARTITION");
        assertRefused(
                () -> client.producer().append(request(partition, corrupt)),
                Status.Code.INVALID_ARGUMENT,
                "ERROR_REASON_CORRUPT_BATCH");
        assertRefused(
                () -> client.producer().append(request(partition, ByteString.EMPTY)),
                Status.Code.INVALID_ARGUMENT,
                "ERROR_REASON_CORRUPT_BATCH");
        assertRefused(
                () -> client.producer()
                        .append(AppendRequest.newBuilder()
                                .setPartition(partition)
                                .build()),
                Status.Code.INVALID_ARGUMENT,
                "ERROR_REASON_INVALID_REQUEST");
        assertRefused(
                () -> client.producer()
                        .append(AppendRequest.newBuilder()
                                .setPartition(partition)
                                .setRecords(RecordList.getDefaultInstance())
                                .build()),
                Status.Code.INVALID_ARGUMENT,
                "ERROR_REASON_INVALID_RECORD");
        assertRefused(
                () -> client.producer()
                        .append(AppendRequest.newBuilder()
                                .setPartition(partition)
                                .setRecords(RecordList.newBuilder()
                                        .addRecords(
                                                Record.newBuilder().setValue(ByteString.copyFrom(new byte[2 << 20]))))
                                .build()),
                Status.Code.INVALID_ARGUMENT,
                "ERROR_REASON_RECORD_TOO_LARGE");
        for (long offset : new long[] {-1, 2, Long.MIN_VALUE, Long.MAX_VALUE}) {
            assertRefused(
                    () -> client.read(partition, offset), Status.Code.OUT_OF_RANGE, "ERROR_REASON_OFFSET_OUT_OF_RANGE");
        }
        assertRefused(
                () -> client.consumer()
                        .read(ReadRequest.newBuilder()
                                .setPartition(partition)
                                .setMaxBytes(-1)
                                .build()),
                Status.Code.INVALID_ARGUMENT,
                "ERROR_REASON_INVALID_REQUEST");
        assertRefused(
                () -> client.consumer()
                        .read(ReadRequest.newBuilder()
                                .setPartition(partition)
                                .setMaxWait(Duration.newBuilder().setSeconds(-1))
                                .build()),
                Status.Code.INVALID_ARGUMENT,
                "ERROR_REASON_INVALID_REQUEST");
        assertThat(client.values(partition, 0)).containsExactly("a");
    }

    private static AppendRequest request(TopicPartition partition, ByteString batch) {
        return AppendRequest.newBuilder()
                .setPartition(partition)
                .setRecordBatch(batch)
                .build();
    }

    @Test
    void shouldRefuseBadTopicsWithTypedErrors() {
        client.createTopic("taken", 1);

        assertCreationRefused(topic("taken"), Status.Code.ALREADY_EXISTS, "ERROR_REASON_TOPIC_ALREADY_EXISTS");
        for (String name : new String[] {"", ".", "..", "a/b", "a b", "x".repeat(250)}) {
            assertCreationRefused(topic(name), Status.Code.INVALID_ARGUMENT, "ERROR_REASON_INVALID_TOPIC_NAME");
        }
        assertCreationRefused(
                topic("wide").setReplicationFactor(2),
                Status.Code.INVALID_ARGUMENT,
                "ERROR_REASON_INVALID_REPLICATION_FACTOR");
        assertCreationRefused(
                topic("none").setPartitionCount(-1),
                Status.Code.INVALID_ARGUMENT,
                "ERROR_REASON_INVALID_PARTITION_COUNT");
        assertCreationRefused(
                topic("odd").putConfig("retention.mss", "1"),
                Status.Code.INVALID_ARGUMENT,
                "ERROR_REASON_INVALID_CONFIG");
        assertRefused(
                () -> client.topics()
                        .deleteTopic(DeleteTopicRequest.newBuilder()
                                .setName("nowhere")
                                .build()),
                Status.Code.NOT_FOUND,
                "ERROR_REASON_UNKNOWN_TOPIC");
        assertRefused(
                () -> client.topics()
                        .describeTopics(DescribeTopicsRequest.newBuilder()
                                .addNames("nowhere")
                                .build()),
                Status.Code.NOT_FOUND,
                "ERROR_REASON_UNKNOWN_TOPIC");
    }

    private static CreateTopicRequest.Builder topic(String name) {
        return CreateTopicRequest.newBuilder().setName(name);
    }

    private void assertCreationRefused(CreateTopicRequest.Builder request, Status.Code code, String reason) {
        assertRefused(() -> client.topics().createTopic(request.build()), code, reason);
    }
}
