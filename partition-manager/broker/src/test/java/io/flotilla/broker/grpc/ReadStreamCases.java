package io.flotilla.broker.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Duration;
import io.flotilla.broker.grpc.WireClient.Inbox;
import io.flotilla.protocol.v1.ConsumerServiceGrpc;
import io.flotilla.protocol.v1.DeleteTopicRequest;
import io.flotilla.protocol.v1.ReadAssign;
import io.flotilla.protocol.v1.ReadCredit;
import io.flotilla.protocol.v1.ReadOpen;
import io.flotilla.protocol.v1.ReadStreamRequest;
import io.flotilla.protocol.v1.ReadStreamResponse;
import io.flotilla.protocol.v1.RecordChunk;
import io.flotilla.protocol.v1.RecordFormat;
import io.flotilla.protocol.v1.TopicPartition;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.Test;

/** These tests read over streams from the broker of {@link BrokerServicesTest}, which runs them. */
abstract class ReadStreamCases {
    private final WireClient client;

    ReadStreamCases(WireClient client) {
        this.client = client;
    }

    @Test
    void shouldSendNoMoreThanTheCreditOfAReadStream() throws InterruptedException {
        TopicPartition partition = client.createTopic("credit", 1);
        client.append(partition, "a");
        client.append(partition, "b");
        Inbox<ReadStreamResponse> inbox = new Inbox<>();
        StreamObserver<ReadStreamRequest> stream =
                ConsumerServiceGrpc.newStub(client.channel()).readStream(inbox);

        stream.onNext(ReadStreamRequest.newBuilder()
                .setOpen(ReadOpen.newBuilder()
                        .setFormat(RecordFormat.RECORD_FORMAT_RECORDS)
                        .setMaxChunkBytes(1)
                        .setHeartbeatInterval(Duration.newBuilder().setNanos(100_000_000)))
                .build());
        assertThat(inbox.next().hasOpened()).isTrue();
        stream.onNext(ReadStreamRequest.newBuilder()
                .setAssign(ReadAssign.newBuilder().setPartition(partition).setAssignmentId(9))
                .build());

        assertThat(nextHeartbeat(inbox).getHeartbeat().getPositionsCount()).isLessThanOrEqualTo(1);
        stream.onNext(credit(1));
        RecordChunk first = nextChunk(inbox);
        assertThat(first.getRecords(0).getValue().toStringUtf8()).isEqualTo("a");
        assertThat(first.getAssignmentId()).isEqualTo(9);
        ReadStreamResponse idle = nextHeartbeat(inbox);
        assertThat(idle.getHeartbeat().getPositions(0).getNextOffset()).isEqualTo(1);
        assertThat(idle.getHeartbeat().getPositions(0).getHighWatermark()).isEqualTo(2);

        stream.onNext(credit(1_000_000));
        assertThat(nextChunk(inbox).getRecords(0).getValue().toStringUtf8()).isEqualTo("b");
        client.append(partition, "c");
        assertThat(nextChunk(inbox).getRecords(0).getValue().toStringUtf8()).isEqualTo("c");

        stream.onCompleted();
        await().atMost(WireClient.PATIENCE).until(inbox::isCompleted);
    }

    @Test
    void shouldEndOnlyThePartitionThatCannotBeRead() throws InterruptedException {
        TopicPartition good = client.createTopic("read-good", 1);
        TopicPartition doomed = client.createTopic("read-doomed", 1);
        client.append(good, "a");
        Inbox<ReadStreamResponse> inbox = new Inbox<>();
        StreamObserver<ReadStreamRequest> stream =
                ConsumerServiceGrpc.newStub(client.channel()).readStream(inbox);
        stream.onNext(ReadStreamRequest.newBuilder()
                .setOpen(ReadOpen.newBuilder()
                        .setHeartbeatInterval(Duration.newBuilder().setNanos(100_000_000)))
                .build());
        assertThat(inbox.next().hasOpened()).isTrue();
        stream.onNext(credit(1_000_000));

        stream.onNext(assign(WireClient.partition("nowhere", 0), 0));
        assertThat(endReason(inbox)).isEqualTo("ERROR_REASON_UNKNOWN_TOPIC");
        stream.onNext(assign(good, 99));
        assertThat(endReason(inbox)).isEqualTo("ERROR_REASON_OFFSET_OUT_OF_RANGE");
        stream.onNext(assign(doomed, 0));
        client.topics()
                .deleteTopic(
                        DeleteTopicRequest.newBuilder().setName("read-doomed").build());
        assertThat(endReason(inbox)).isEqualTo("ERROR_REASON_UNKNOWN_TOPIC");
        stream.onNext(assign(good, 0));

        assertThat(nextChunk(inbox).getNextOffset()).isEqualTo(1);
        stream.onCompleted();
    }

    private static ReadStreamRequest assign(TopicPartition partition, long offset) {
        return ReadStreamRequest.newBuilder()
                .setAssign(ReadAssign.newBuilder().setPartition(partition).setOffset(offset))
                .build();
    }

    private static ReadStreamRequest credit(long bytes) {
        return ReadStreamRequest.newBuilder()
                .setCredit(ReadCredit.newBuilder().setTotalBytesGranted(bytes))
                .build();
    }

    private static String endReason(Inbox<ReadStreamResponse> inbox) throws InterruptedException {
        ReadStreamResponse response = inbox.next();
        while (!response.hasEnd()) {
            response = inbox.next();
        }
        return WireClient.reasonOf(response.getEnd().getStatus());
    }

    private static RecordChunk nextChunk(Inbox<ReadStreamResponse> inbox) throws InterruptedException {
        ReadStreamResponse response = inbox.next();
        while (response.hasHeartbeat()) {
            response = inbox.next();
        }
        return response.getChunk();
    }

    private static ReadStreamResponse nextHeartbeat(Inbox<ReadStreamResponse> inbox) throws InterruptedException {
        ReadStreamResponse response = inbox.next();
        assertThat(response.hasHeartbeat()).as("%s", response).isTrue();
        return response;
    }
}
