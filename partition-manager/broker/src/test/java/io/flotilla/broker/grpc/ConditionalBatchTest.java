package io.flotilla.broker.grpc;

import static io.flotilla.broker.grpc.WireClient.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.broker.grpc.WireClient.Inbox;
import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.v1.AppendAck;
import io.flotilla.protocol.v1.AppendBatch;
import io.flotilla.protocol.v1.AppendOpen;
import io.flotilla.protocol.v1.AppendReject;
import io.flotilla.protocol.v1.AppendRequest;
import io.flotilla.protocol.v1.AppendStreamRequest;
import io.flotilla.protocol.v1.AppendStreamResponse;
import io.flotilla.protocol.v1.ConditionalBatch;
import io.flotilla.protocol.v1.InitProducerRequest;
import io.flotilla.protocol.v1.ProducerServiceGrpc;
import io.flotilla.protocol.v1.Record;
import io.flotilla.protocol.v1.RecordList;
import io.flotilla.protocol.v1.TopicPartition;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Conditional appends as a client of the bare gRPC API makes them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // the fixture is made before the first test
class ConditionalBatchTest {
    private static final String MISMATCH = "ERROR_REASON_END_OFFSET_MISMATCH";

    private EmbeddedCluster running;
    private WireClient client;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        running = EmbeddedCluster.start(new EmbeddedSettings(1, directory.resolve("cluster"), 0));
        client = new WireClient(running.brokers().get(0));
    }

    @AfterAll
    void stop() {
        client.close();
        running.close();
    }

    @Test
    void shouldAcknowledgeTheRetryOfASuccessWithItsOriginalOffsets() {
        TopicPartition partition = client.createTopic("retried", 1);
        client.append(partition, "before");
        ConditionalBatch batch = numbered(1, newProducer(), 0, "a", "b");
        AppendAck lost = append(partition, batch);
        client.append(partition, "after");

        AppendAck retried = append(partition, batch);

        assertThat(List.of(lost, retried)).allSatisfy(ack -> {
            assertThat(ack.getBaseOffset()).isEqualTo(1);
            assertThat(ack.getLastOffset()).isEqualTo(2);
        });
        assertThat(lost.getDuplicate()).isFalse();
        assertThat(retried.getDuplicate()).isTrue();
        assertThat(client.values(partition, 0)).containsExactly("before", "a", "b", "after");
    }

    @Test
    void shouldRejectTheRetryOfASuccessWithoutAProducerId() {
        TopicPartition partition = client.createTopic("anonymous", 1);
        assertThat(append(partition, listed(0, "a")).getBaseOffset()).isZero();

        assertRefused(() -> append(partition, listed(0, "a")), Status.Code.FAILED_PRECONDITION, MISMATCH);

        assertThat(client.values(partition, 0)).containsExactly("a");
    }

    @Test
    void shouldNotUseUpTheSequenceOfARejectedBatch() {
        TopicPartition partition = client.createTopic("sequence", 1);
        long producer = newProducer();
        append(partition, numbered(0, producer, 0, "a"));

        assertRefused(
                () -> append(partition, numbered(0, producer, 1, "x")), Status.Code.FAILED_PRECONDITION, MISMATCH);

        assertThat(append(partition, numbered(1, producer, 1, "b")).getDuplicate())
                .isFalse();
        assertThat(client.values(partition, 0)).containsExactly("a", "b");
    }

    @Test
    void shouldCheckPipelinedBatchesOfAStreamInOrderAndContinueAfterAMismatch() throws InterruptedException {
        TopicPartition partition = client.createTopic("streamed", 1);
        ConditionalBatch first = numbered(0, newProducer(), 0, "a", "b");
        List<ConditionalBatch> batches = List.of(first, listed(2, "c"), listed(2, "x"), first, listed(3, "d"));
        Inbox<AppendStreamResponse> inbox = new Inbox<>();
        StreamObserver<AppendStreamRequest> stream =
                ProducerServiceGrpc.newStub(client.channel()).appendStream(inbox);

        stream.onNext(AppendStreamRequest.newBuilder()
                .setOpen(AppendOpen.newBuilder().setPartition(partition))
                .build());
        for (int id = 0; id < batches.size(); id++) {
            stream.onNext(AppendStreamRequest.newBuilder()
                    .setBatch(AppendBatch.newBuilder().setCorrelationId(id).setConditional(batches.get(id)))
                    .build());
        }
        stream.onCompleted();

        assertThat(inbox.next().hasOpened()).isTrue();
        assertThat(inbox.next().getAck().getLastOffset()).isEqualTo(1);
        assertThat(inbox.next().getAck().getLastOffset()).isEqualTo(2);
        AppendReject reject = inbox.next().getReject();
        assertThat(reject.getCorrelationId()).isEqualTo(2);
        assertThat(WireClient.reasonOf(reject.getStatus())).isEqualTo(MISMATCH);
        assertThat(reject.getStatus().getMessage()).contains("ends at offset 3, not at 2");
        assertThat(inbox.next().getAck().getDuplicate()).isTrue();
        assertThat(inbox.next().getAck().getLastOffset()).isEqualTo(3);
        assertThat(client.values(partition, 0)).containsExactly("a", "b", "c", "d");
    }

    @Test
    void shouldRejectANegativeOffset() {
        TopicPartition partition = client.createTopic("negative", 1);

        for (long offset : new long[] {-1, Long.MIN_VALUE}) {
            assertThatThrownBy(() -> append(partition, listed(offset, "x")))
                    .hasMessageContainingAll("INVALID_ARGUMENT", offset + " is negative");
        }

        assertThat(client.values(partition, 0)).isEmpty();
    }

    @Test
    void shouldRejectATransactionalBatch() {
        TopicPartition partition = client.createTopic("transactional", 1);
        AppendRequest request = AppendRequest.newBuilder()
                .setPartition(partition)
                .setTransactionalId("billing")
                .setConditional(ConditionalBatch.newBuilder()
                        .setRecordBatch(ByteString.copyFrom(builderOf("x").build(newProducer(), (short) 0, 0, true))))
                .build();

        assertThatThrownBy(() -> client.producer().append(request))
                .hasMessageContainingAll("INVALID_ARGUMENT", "cannot be part of a transaction");

        assertThat(client.append(partition, "a").getBaseOffset()).isZero();
    }

    private long newProducer() {
        return client.producer()
                .initProducer(InitProducerRequest.getDefaultInstance())
                .getProducerId();
    }

    private AppendAck append(TopicPartition partition, ConditionalBatch batch) {
        return client.producer()
                .append(AppendRequest.newBuilder()
                        .setPartition(partition)
                        .setConditional(batch)
                        .build())
                .getAck();
    }

    private static ConditionalBatch listed(long expectedEndOffset, String value) {
        return ConditionalBatch.newBuilder()
                .setExpectedEndOffset(expectedEndOffset)
                .setRecords(RecordList.newBuilder()
                        .addRecords(Record.newBuilder().setValue(ByteString.copyFromUtf8(value))))
                .build();
    }

    private static ConditionalBatch numbered(long expectedEndOffset, long producerId, int sequence, String... values) {
        return ConditionalBatch.newBuilder()
                .setExpectedEndOffset(expectedEndOffset)
                .setRecordBatch(ByteString.copyFrom(builderOf(values).build(producerId, (short) 0, sequence)))
                .build();
    }

    private static BatchBuilder builderOf(String... values) {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, 1 << 20);
        for (String value : values) {
            assertThat(builder.tryAppend(1_000, null, value.getBytes(UTF_8), List.of()))
                    .isTrue();
        }
        return builder;
    }
}
