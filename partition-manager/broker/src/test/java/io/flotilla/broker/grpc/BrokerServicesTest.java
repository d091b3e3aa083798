package io.flotilla.broker.grpc;

import static io.flotilla.broker.grpc.WireClient.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Duration;
import com.google.protobuf.InvalidProtocolBufferException;
import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.broker.grpc.WireClient.Inbox;
import io.flotilla.protocol.v1.AppendAck;
import io.flotilla.protocol.v1.AppendRequest;
import io.flotilla.protocol.v1.DeleteTopicRequest;
import io.flotilla.protocol.v1.DescribeBrokerRequest;
import io.flotilla.protocol.v1.DescribeClusterRequest;
import io.flotilla.protocol.v1.DescribeClusterResponse;
import io.flotilla.protocol.v1.InitProducerRequest;
import io.flotilla.protocol.v1.ListOffsetsRequest;
import io.flotilla.protocol.v1.ListOffsetsResponse;
import io.flotilla.protocol.v1.ListTopicsRequest;
import io.flotilla.protocol.v1.OffsetQuery;
import io.flotilla.protocol.v1.ReadRequest;
import io.flotilla.protocol.v1.Record;
import io.flotilla.protocol.v1.RecordChunk;
import io.flotilla.protocol.v1.RecordFormat;
import io.flotilla.protocol.v1.RecordList;
import io.flotilla.protocol.v1.TopicPartition;
import io.flotilla.protocol.v1.TrimPartitionRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The gRPC services of one real broker, over real connections. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // the fixture is made before the first test
class BrokerServicesTest {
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

    @Nested
    class AppendStreams extends AppendStreamCases {
        AppendStreams() {
            super(client);
        }
    }

    @Nested
    class ReadStreams extends ReadStreamCases {
        ReadStreams() {
            super(client);
        }
    }

    @Nested
    class Refusals extends RefusalCases {
        Refusals() {
            super(client);
        }
    }

    @Test
    void shouldReadBackWhatItAcknowledged() {
        TopicPartition partition = client.createTopic("round-trip", 1);

        AppendAck first = client.append(partition, "a", "b");
        AppendAck second = client.append(partition, "c");

        assertThat(first.getBaseOffset()).isZero();
        assertThat(first.getLastOffset()).isEqualTo(1);
        assertThat(second.getBaseOffset()).isEqualTo(2);
        assertThat(client.values(partition, 0)).containsExactly("a", "b", "c");
        assertThat(client.values(partition, 1)).containsExactly("b", "c");
        assertThat(client.read(partition, 3).getNextOffset()).isEqualTo(3);
    }

    @Test
    void shouldMakeABatchOfRecords() {
        TopicPartition partition = client.createTopic("records", 1);
        RecordList records = RecordList.newBuilder()
                .addRecords(
                        Record.newBuilder().setKey(ByteString.copyFromUtf8("k")).setTimestampMillis(7))
                .addRecords(Record.newBuilder().setValue(ByteString.EMPTY))
                .build();

        client.producer()
                .append(AppendRequest.newBuilder()
                        .setPartition(partition)
                        .setRecords(records)
                        .build());

        RecordChunk chunk = client.read(partition, 0);
        assertThat(chunk.getRecordsCount()).isEqualTo(2);
        assertThat(chunk.getRecords(0).getKey().toStringUtf8()).isEqualTo("k");
        assertThat(chunk.getRecords(0).hasValue()).isFalse();
        assertThat(chunk.getRecords(0).getTimestampMillis()).isEqualTo(7);
        assertThat(chunk.getRecords(1).hasValue()).isTrue();
    }

    @Test
    void shouldWaitForTheFirstRecord() {
        TopicPartition partition = client.createTopic("long-poll", 1);
        ReadRequest request = ReadRequest.newBuilder()
                .setPartition(partition)
                .setMaxWait(Duration.newBuilder().setSeconds(30))
                .setFormat(RecordFormat.RECORD_FORMAT_BATCHES)
                .build();

        CompletableFuture<RecordChunk> waiting = CompletableFuture.supplyAsync(
                () -> client.consumer().read(request).getChunk());
        client.append(partition, "a");

        assertThat(waiting.join().getNextOffset()).isEqualTo(1);
        assertThat(waiting.join().getBatches().isEmpty()).isFalse();
    }

    @Test
    void shouldEndTheWaitOfAReadWhenTheTopicIsDeleted() {
        TopicPartition partition = client.createTopic("long-poll-doomed", 1);
        ReadRequest request = ReadRequest.newBuilder()
                .setPartition(partition)
                .setMaxWait(Duration.newBuilder().setSeconds(30))
                .build();

        CompletableFuture<RecordChunk> waiting = CompletableFuture.supplyAsync(
                () -> client.consumer().read(request).getChunk());
        client.topics()
                .deleteTopic(DeleteTopicRequest.newBuilder()
                        .setName("long-poll-doomed")
                        .build());

        assertThat(waiting)
                .failsWithin(WireClient.PATIENCE.dividedBy(2))
                .withThrowableThat()
                .withCauseInstanceOf(StatusRuntimeException.class)
                .withMessageContaining("there is no topic 'long-poll-doomed'");
    }

    @Test
    void shouldAnswerAReadWithoutRecordsWhenItsWaitEnds() {
        TopicPartition partition = client.createTopic("long-poll-empty", 1);
        client.append(partition, "a");

        RecordChunk chunk = client.consumer()
                .read(ReadRequest.newBuilder()
                        .setPartition(partition)
                        .setOffset(1)
                        .setMaxWait(Duration.newBuilder().setNanos(20_000_000))
                        .build())
                .getChunk();

        assertThat(chunk.getNextOffset()).isEqualTo(1);
        assertThat(chunk.getHighWatermark()).isEqualTo(1);
    }

    @Test
    void shouldFindOffsetsByPositionAndTime() {
        TopicPartition partition = client.createTopic("offsets", 1);
        client.append(partition, "a", "b");

        ListOffsetsResponse response = client.consumer()
                .listOffsets(ListOffsetsRequest.newBuilder()
                        .addQueries(OffsetQuery.newBuilder()
                                .setPartition(partition)
                                .setEarliest(OffsetQuery.Earliest.getDefaultInstance()))
                        .addQueries(OffsetQuery.newBuilder()
                                .setPartition(partition)
                                .setLatest(OffsetQuery.Latest.getDefaultInstance()))
                        .addQueries(
                                OffsetQuery.newBuilder().setPartition(partition).setTimestampMillis(1_000))
                        .addQueries(
                                OffsetQuery.newBuilder().setPartition(partition).setTimestampMillis(1_001))
                        .addQueries(OffsetQuery.newBuilder()
                                .setPartition(WireClient.partition("nowhere", 0))
                                .setTimestampMillis(0))
                        .build());

        assertThat(response.getAnswers(0).getOffset()).isZero();
        assertThat(response.getAnswers(1).getOffset()).isEqualTo(2);
        assertThat(response.getAnswers(2).getOffset()).isZero();
        assertThat(response.getAnswers(2).getTimestampMillis()).isEqualTo(1_000);
        assertThat(response.getAnswers(3).getOffset()).isEqualTo(2);
        assertThat(response.getAnswers(3).hasTimestampMillis()).isFalse();
        assertThat(WireClient.reasonOf(response.getAnswers(4).getError())).isEqualTo("ERROR_REASON_UNKNOWN_TOPIC");
    }

    @Test
    void shouldTrimAndAnswerReadsOfWhatIsGoneWithTheRangeLeft() {
        TopicPartition partition = client.createTopic("trimmed", 1);
        client.append(partition, "a", "b", "c");
        TrimPartitionRequest request = TrimPartitionRequest.newBuilder()
                .setPartition(partition)
                .setOffset(2)
                .build();

        assertThat(client.topics().trimPartition(request).getLogStartOffset()).isEqualTo(2);
        assertThat(client.topics()
                        .trimPartition(request.toBuilder().setOffset(1).build())
                        .getLogStartOffset())
                .isEqualTo(2);

        assertThatThrownBy(() -> client.read(partition, 1)).hasMessageContaining("[2, 3]");
        assertThat(client.values(partition, 2)).containsExactly("c");
        assertThat(client.consumer()
                        .listOffsets(ListOffsetsRequest.newBuilder()
                                .addQueries(OffsetQuery.newBuilder()
                                        .setPartition(partition)
                                        .setEarliest(OffsetQuery.Earliest.getDefaultInstance()))
                                .build())
                        .getAnswers(0)
                        .getOffset())
                .isEqualTo(2);
    }

    @Test
    void shouldHandOutDistinctProducerIds() {
        long first = client.producer()
                .initProducer(InitProducerRequest.getDefaultInstance())
                .getProducerId();
        long second = client.producer()
                .initProducer(InitProducerRequest.getDefaultInstance())
                .getProducerId();

        assertThat(second).isEqualTo(first + 1);
    }

    @Test
    void shouldListAndDeleteTopics() {
        client.createTopic("short-lived", 1);

        assertThat(client.topics()
                        .listTopics(ListTopicsRequest.getDefaultInstance())
                        .getTopicsList())
                .anySatisfy(topic -> {
                    assertThat(topic.getName()).isEqualTo("short-lived");
                    assertThat(topic.getTopicId()).matches("[0-9a-f]{32}");
                });
        client.topics()
                .deleteTopic(
                        DeleteTopicRequest.newBuilder().setName("short-lived").build());

        assertRefused(() -> client.leaderOf("short-lived"), Status.Code.NOT_FOUND, "ERROR_REASON_UNKNOWN_TOPIC");
    }

    @Test
    void shouldDescribeItselfAndItsCluster() {
        client.createTopic("described", 1);

        DescribeClusterResponse cluster = client.cluster().describeCluster(DescribeClusterRequest.getDefaultInstance());

        assertThat(cluster.getMetadataLeaderBrokerId()).isEqualTo(1);
        assertThat(cluster.getMetadataVoterBrokerIdsList()).containsExactly(1);
        assertThat(cluster.getBrokers(0).getEndpoint().getPort())
                .isEqualTo(running.brokers().get(0).grpc().port());
        assertThat(client.cluster()
                        .describeBroker(DescribeBrokerRequest.getDefaultInstance())
                        .getReplicasList())
                .anySatisfy(
                        replica -> assertThat(replica.getPartition().getTopic()).isEqualTo("described"));
    }

    @Test
    void shouldServeHealthAndReflection() throws InterruptedException {
        assertThat(HealthGrpc.newBlockingStub(client.channel())
                        .check(HealthCheckRequest.getDefaultInstance())
                        .getStatus())
                .isEqualTo(ServingStatus.SERVING);

        Inbox<ServerReflectionResponse> inbox = new Inbox<>();
        StreamObserver<ServerReflectionRequest> reflection =
                ServerReflectionGrpc.newStub(client.channel()).serverReflectionInfo(inbox);
        reflection.onNext(
                ServerReflectionRequest.newBuilder().setListServices("").build());
        reflection.onNext(ServerReflectionRequest.newBuilder()
                .setFileContainingSymbol("flotilla.v1.ConsumerService")
                .build());

        assertThat(inbox.next().getListServicesResponse().getServiceList())
                .extracting(service -> service.getName())
                .contains("flotilla.v1.ProducerService", "flotilla.v1.TopicService", "grpc.health.v1.Health");
        // The file itself and everything it imports: without google.rpc.Status no tool could decode it.
        assertThat(inbox.next().getFileDescriptorResponse().getFileDescriptorProtoList())
                .extracting(BrokerServicesTest::fileName)
                .contains("flotilla/v1/consumer_service.proto", "google/rpc/status.proto", "google/protobuf/any.proto");
        reflection.onCompleted();
    }

    private static String fileName(ByteString descriptor) {
        try {
            return FileDescriptorProto.parseFrom(descriptor).getName();
        } catch (InvalidProtocolBufferException malformed) {
            throw new AssertionError("reflection answered what is no descriptor", malformed);
        }
    }
}
