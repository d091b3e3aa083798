package io.flotilla.broker.kafka.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.access.ClientRegistry;
import io.flotilla.broker.config.listener.KafkaLimits;
import io.flotilla.broker.grpc.data.FakeReplicas;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.kafka.WireKafka;
import io.flotilla.broker.kafka.data.ProduceHandler;
import io.flotilla.broker.metrics.BrokerMetrics;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.broker.produce.ProduceService;
import io.flotilla.broker.replica.ReplicaLookup;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData.PartitionProduceData;
import io.flotilla.thirdparty.kafka.common.message.ProduceResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.ByteBufferAccessor;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Producers pipeline requests to partitions whose appends complete when the test says so. */
class PipelinedProduceTest {
    private static final int BUDGET = 1 << 20;
    private static final int REQUESTS_MAX = 64;
    private static final int LARGE = 10_000;
    private static final int VERSION = 4;

    private final FakeReplicas replicas = new FakeReplicas("a", "b");
    private final FakeReplicas.Replica a = replicas.of("a");
    private final FakeReplicas.Replica b = replicas.of("b");
    private final BrokerMetrics metrics = BrokerMetrics.open();
    private final ByteBudget budget = new ByteBudget(BUDGET);
    private final PipelineInitializer pipelineInitializer = new PipelineInitializer(
            new KafkaLimits(BUDGET, REQUESTS_MAX, 1, 1, Duration.ZERO, BUDGET, BUDGET, 0),
            budget,
            new ByteBudget(BUDGET),
            Runnable::run,
            Optional.empty(),
            new ClientRegistry(System::nanoTime));
    private final List<EmbeddedChannel> channels = new ArrayList<>();
    private Optional<Refused> diskRefusal = Optional.empty();

    @AfterEach
    void close() {
        channels.forEach(EmbeddedChannel::finishAndReleaseAll);
        metrics.close();
    }

    @Test
    void shouldStopReadingAConnectionThatHoldsItsShareOfTheBudget() {
        EmbeddedChannel producer = connect();
        int batches = 10 * BUDGET / LARGE;
        for (int i = 0; i < batches; i++) {
            send(producer, "a", large(i));
        }

        assertThat(producer.config().isAutoRead()).isFalse();
        for (int i = 0; i < batches; i++) {
            assertThat(budget.bytesTaken()).isLessThan(BUDGET / 16 + 2 * LARGE);
            a.appended(i);
            producer.runPendingTasks();
        }
        assertThat(errorsOf(producer)).hasSize(batches).containsOnly(0);
        assertThat(stored(a)).isSorted();
        assertThat(budget.bytesTaken()).isZero();
    }

    @Test
    void shouldStopReadingAConnectionAtItsLimitOfRequests() {
        EmbeddedChannel producer = connect();
        for (int i = 0; i < 10 * REQUESTS_MAX; i++) {
            send(producer, "a", batch("v"));
        }

        assertThat(a.batches()).hasSize(REQUESTS_MAX);
        assertThat(producer.config().isAutoRead()).isFalse();
    }

    @Test
    void shouldReadOneRequestAtATimeWhileTheyHaveManySmallBatches() {
        EmbeddedChannel producer = connect();
        ProduceRequestData wide = WireKafka.produce("a", -1, batch("v"));
        List<PartitionProduceData> partitions =
                wide.topicData().iterator().next().partitionData();
        List<PartitionProduceData> many = IntStream.range(0, 64)
                .mapToObj(index -> partitions.getFirst().duplicate().setIndex(index))
                .toList();
        wide.topicData().iterator().next().setPartitionData(many);
        for (int i = 0; i < 10; i++) {
            send(producer, wide);
        }
        for (int i = 0; i < 10; i++) {
            send(producer, "a", batch("v"));
        }

        // The second request is read before the connection pauses.
        assertThat(a.batches()).hasSize(2);
        a.appended(0);
        for (int i = 1; i <= 10; i++) {
            producer.runPendingTasks();
            assertThat(a.batches()).hasSize(i + 1);
            a.appended(i);
        }
        producer.runPendingTasks();
        assertThat(a.batches()).as("narrow requests are pipelined again").hasSize(20);
    }

    @Test
    void shouldLeaveMemoryForOtherProducersWhileManyConnectionsWaitForOnePartition() {
        for (int connection = 0; connection < 30; connection++) {
            EmbeddedChannel producer = connect();
            for (int i = 0; i < 40; i++) {
                send(producer, "a", large(i));
            }
        }

        send(connect(), "b", large(0));

        assertThat(b.batches()).hasSize(1);
    }

    @Test
    void shouldServeEveryConnectionWhenTheirRequestsAreTenTimesTheBudget() {
        int connections = 100;
        for (int i = 0; i < connections; i++) {
            send(connect(), "a", batch("x".repeat(10 * BUDGET / connections)));
        }

        for (int i = 0; i < connections; i++) {
            assertThat(budget.bytesTaken()).isLessThan(BUDGET + 11 * BUDGET / connections);
            a.appended(i);
            channels.forEach(EmbeddedChannel::runPendingTasks);
        }

        assertThat(channels).allSatisfy(each -> assertThat(errorsOf(each)).containsExactly(0));
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_LEADER, 6",
        "LEADER_NOT_READY, 6",
        "TIMEOUT, 7",
        "OVERLOADED, 19",
        "STORAGE_FAILURE, 56",
    })
    void shouldRefuseBatchesInFlightBehindAFailedOneUntilItIsRetried(ErrorCode code, int error) {
        EmbeddedChannel producer = connect();
        send(producer, "a", batch("1"));
        a.failed(
                0, code == ErrorCode.NOT_LEADER ? new NotLeader("lost", 2, Optional.empty()) : new Refused(code, "no"));
        producer.runPendingTasks();

        send(producer, "a", batch("2"));
        assertThat(errorsOf(producer)).containsExactly(error, error);

        send(producer, "a", batch(Compression.GZIP, RecordBatch.NO_PRODUCER, 2_000, "1", "2")); // built again
        send(producer, "a", batch("3"));
        assertThat(stored(a)).containsExactly("1", "1", "3");
    }

    @Test
    void shouldRefuseOnlyBatchesOfTheSameConnectionAndPartitionThatHaveNoSequenceNumber() {
        EmbeddedChannel producer = connect();
        sendWhileTheDiskIsFull(producer, batch("1"));

        send(producer, "a", batch("2"));
        send(producer, "a", batch(Compression.NONE, 7, 1_000, "idempotent"));
        send(producer, "b", batch("other partition"));
        send(connect(), "a", batch("other connection"));

        assertThat(stored(a)).containsExactly("idempotent", "other connection");
        assertThat(stored(b)).containsExactly("other partition");
    }

    @Test
    void shouldServeAProducerThatDoesNotRetryOnceItsPipelineHasDrained() {
        EmbeddedChannel producer = connect();
        sendWhileTheDiskIsFull(producer, batch("1"));

        producer.advanceTimeBy(999, TimeUnit.MILLISECONDS);
        send(producer, "a", batch("2"));
        producer.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        send(producer, "a", batch("3"));

        assertThat(stored(a)).containsExactly("3");
    }

    @Test
    void shouldRefuseABatchThatWaitedInTheSocketHoweverLong() {
        EmbeddedChannel producer = connect();
        sendWhileTheDiskIsFull(producer, batch("1"));
        send(producer, "b", batch("x".repeat(BUDGET / 2)));
        send(producer, "a", batch("2"));

        producer.advanceTimeBy(1, TimeUnit.MINUTES);
        b.appended(0);

        assertThat(errorsOf(producer)).containsExactly(56, 0, 56);
    }

    @Test
    void shouldNotTakeAnEqualBatchForTheRetryBeforeTheErrorWasSent() {
        EmbeddedChannel producer = connect();
        send(producer, "b", batch("its response goes first"));
        sendWhileTheDiskIsFull(producer, batch("1"));

        send(producer, "a", batch("1"));

        assertThat(a.batches()).isEmpty();
    }

    @Test
    void shouldGoOnAfterABatchThatNoRetryCanStore() {
        EmbeddedChannel producer = connect();
        send(producer, "a", batch("1"));
        a.failed(0, new Refused(ErrorCode.INVALID_RECORD, "never"));

        send(producer, "a", batch("2"));

        assertThat(stored(a)).containsExactly("1", "2");
    }

    @Test
    void shouldCloseTheConnectionWhenABatchWithoutAcknowledgementFails() {
        EmbeddedChannel producer = connect();
        diskRefusal = Optional.of(new Refused(ErrorCode.DISK_FULL, "no space"));

        send(producer, WireKafka.produce("a", 0, batch("1")));

        assertThat(producer.isOpen()).isFalse();
    }

    private EmbeddedChannel connect() {
        ProduceService service = new ProduceService(
                replicas,
                new ReplicaLookup(replicas, replicas::find),
                () -> diskRefusal,
                Clock.systemUTC(),
                command -> new CompletableFuture<>());
        Handlers handlers = new Handlers(metrics.clients())
                .with(ProduceRequestData.class, new ProduceHandler(replicas, service, metrics.clients()));
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        pipelineInitializer.serve(channel, handlers);
        channels.add(channel);
        return channel;
    }

    private void sendWhileTheDiskIsFull(EmbeddedChannel producer, ByteBuffer batch) {
        diskRefusal = Optional.of(new Refused(ErrorCode.DISK_FULL, "no space"));
        send(producer, "a", batch);
        diskRefusal = Optional.empty();
    }

    private static void send(EmbeddedChannel producer, String topic, ByteBuffer batch) {
        send(producer, WireKafka.produce(topic, -1, batch));
    }

    private static void send(EmbeddedChannel producer, ProduceRequestData request) {
        producer.writeInbound(Unpooled.wrappedBuffer(WireKafka.frame(request, VERSION, false, 1)));
        producer.runPendingTasks();
    }

    /** Returns the error code of each response that was sent since the last call. */
    private static List<Integer> errorsOf(EmbeddedChannel producer) {
        producer.runPendingTasks();
        ByteBuf all = Unpooled.buffer();
        for (ByteBuf part = producer.readOutbound(); part != null; part = producer.readOutbound()) {
            all.writeBytes(part);
            part.release();
        }
        List<Integer> errors = new ArrayList<>();
        while (all.isReadable()) {
            ByteBuffer body =
                    all.readSlice(all.readInt()).skipBytes(Integer.BYTES).nioBuffer();
            var response = new ProduceResponseData(new ByteBufferAccessor(body), (short) VERSION);
            errors.add((int) response.responses()
                    .iterator()
                    .next()
                    .partitionResponses()
                    .get(0)
                    .errorCode());
        }
        return errors;
    }

    /** Returns the first value of each batch that reached the replica. */
    private static List<String> stored(FakeReplicas.Replica replica) {
        return replica.batches().stream()
                .map(batch -> RecordBatch.at(batch, 0).records().get(0).value())
                .map(value -> new String(Objects.requireNonNull(value), StandardCharsets.UTF_8))
                .toList();
    }

    private static ByteBuffer large(int number) {
        return batch((100_000 + number) + "x".repeat(LARGE));
    }

    private static ByteBuffer batch(String value) {
        return batch(Compression.NONE, RecordBatch.NO_PRODUCER, 1_000, value);
    }

    private static ByteBuffer batch(Compression compression, long producerId, long timestampMillis, String... values) {
        BatchBuilder builder = new BatchBuilder(compression, BUDGET);
        for (String value : values) {
            assertThat(builder.tryAppend(timestampMillis, null, value.getBytes(StandardCharsets.UTF_8), List.of()))
                    .isTrue();
        }
        short first = (short) (producerId == RecordBatch.NO_PRODUCER ? -1 : 0);
        return builder.build(producerId, first, first);
    }
}
