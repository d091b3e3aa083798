package io.flotilla.broker.grpc.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.flotilla.broker.concurrent.OpenStreams;
import io.flotilla.broker.fetch.FetchService;
import io.flotilla.broker.grpc.WireClient;
import io.flotilla.broker.grpc.auth.OpenAuthorizer;
import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.broker.grpc.wire.WireIds;
import io.flotilla.broker.metrics.BrokerMetrics;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.broker.produce.ProduceService;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.broker.replica.ReplicaLookup;
import io.flotilla.protocol.v1.AppendBatch;
import io.flotilla.protocol.v1.AppendOpen;
import io.flotilla.protocol.v1.AppendRequest;
import io.flotilla.protocol.v1.AppendStreamRequest;
import io.flotilla.protocol.v1.AppendStreamResponse;
import io.flotilla.protocol.v1.ReadAssign;
import io.flotilla.protocol.v1.ReadOpen;
import io.flotilla.protocol.v1.ReadStreamRequest;
import io.flotilla.protocol.v1.ReadStreamResponse;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Offers gRPC appends and reads ten times the partitions and bytes that they accept. */
class StreamBoundsTest {
    private static final int PARTITIONS_MAX = 3;
    private static final int BYTES_MAX = 20_000;
    private static final int VALUE_BYTES = 1_000;
    private static final int UNLIMITED = Integer.MAX_VALUE;

    private final FakeReplicas replicas = new FakeReplicas(IntStream.rangeClosed(1, 10 * PARTITIONS_MAX)
            .mapToObj(number -> "t" + number)
            .toArray(String[]::new));
    private final ReplicaLookup lookup = new ReplicaLookup(replicas, replicas::find);
    private final BrokerMetrics metrics = BrokerMetrics.open();
    private final ErrorResponses errors = new ErrorResponses(id -> Optional.empty(), code -> {});
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final RecordedCall<AppendStreamResponse> appends = new RecordedCall<>();

    @AfterEach
    void close() {
        timer.shutdownNow();
        metrics.close();
    }

    @Test
    void shouldRefusePartitionsPastTheLimitOfAnAppendStream() {
        AppendSession session = appendSession(new ByteBudget(UNLIMITED), UNLIMITED);

        for (int number = 1; number <= 10 * PARTITIONS_MAX; number++) {
            open(session, number);
        }

        List<AppendStreamResponse> responses = appends.taken();
        assertThat(responses).hasSize(10 * PARTITIONS_MAX);
        assertThat(responses.subList(0, PARTITIONS_MAX)).allMatch(AppendStreamResponse::hasOpened);
        assertThat(responses.subList(PARTITIONS_MAX, responses.size()))
                .allMatch(response ->
                        response.getEnd().getStatus().getMessage().contains("append.stream.partitions.max"));
    }

    @Test
    void shouldRefusePartitionsPastTheLimitOfAReadStream() {
        RecordedCall<ReadStreamResponse> reads = new RecordedCall<>();
        FetchService service = new FetchService(lookup, metrics.clients(), timer, Runnable::run, 1);
        ReadSession session = new ReadSession(
                reads,
                OpenAuthorizer.ofAnybody(),
                service,
                errors,
                new OpenStreams(),
                Runnable::run,
                timer,
                PARTITIONS_MAX);
        session.start();
        session.onNext(ReadStreamRequest.newBuilder()
                .setOpen(ReadOpen.getDefaultInstance())
                .build());

        for (int number = 1; number <= 10 * PARTITIONS_MAX; number++) {
            session.onNext(ReadStreamRequest.newBuilder()
                    .setAssign(ReadAssign.newBuilder()
                            .setPartition(WireClient.partition("t" + number, 0))
                            .setAssignmentId(number))
                    .build());
        }

        assertThat(reads.taken())
                .filteredOn(ReadStreamResponse::hasEnd)
                .allMatch(response -> response.getEnd().getStatus().getMessage().contains("read.stream.partitions.max"))
                .map(response -> response.getEnd().getAssignmentId())
                .isEqualTo(LongStream.rangeClosed(PARTITIONS_MAX + 1, 10L * PARTITIONS_MAX)
                        .boxed()
                        .toList());
    }

    @Test
    void shouldAppendTenTimesTheUnansweredBytesOfAPartitionInOrder() {
        assertBackpressure(new ByteBudget(UNLIMITED), BYTES_MAX);
    }

    @Test
    void shouldAppendTenTimesTheBudgetOfTheBrokerInOrder() {
        assertBackpressure(new ByteBudget(BYTES_MAX), UNLIMITED);
    }

    @Test
    void shouldRefuseUnaryAppendsPastTheBudgetOfTheBroker() {
        ByteString batch = ByteString.copyFrom(WireClient.batch("v"));
        int fitting = 5;
        ByteBudget budget = new ByteBudget((long) fitting * batch.size());
        BatchAppender intake = intake(budget);
        AppendRequest request = AppendRequest.newBuilder().setRecordBatch(batch).build();
        PartitionName name = WireIds.partition(WireClient.partition("t1", 0));

        for (int number = 0; number < 10 * fitting; number++) {
            if (number < fitting) {
                assertThat(intake.append(name, request)).isNotDone();
            } else {
                assertThatThrownBy(() -> intake.append(name, request)).hasMessageContaining("retry after a pause");
            }
        }
        IntStream.range(0, fitting).forEach(replicas.of("t1")::appended);

        assertThat(replicas.of("t1").batches()).hasSize(fitting);
        assertThat(budget.bytesTaken()).isZero();
    }

    /** Sends whenever the session reads, and completes an append only when it does not. */
    private void assertBackpressure(ByteBudget budget, int partitionBytesMax) {
        AppendSession session = appendSession(budget, partitionBytesMax);
        AppendBatch batch = AppendBatch.newBuilder()
                .setRecordBatch(ByteString.copyFrom(WireClient.batch("v".repeat(VALUE_BYTES))))
                .build();
        int batches = 10 * BYTES_MAX / VALUE_BYTES;
        open(session, 1);
        int sent = 0;
        long peakBytes = 0;

        for (int completed = 0; completed < batches; completed++) {
            while (sent < batches && appends.isAsked()) {
                appends.delivered();
                session.onNext(AppendStreamRequest.newBuilder()
                        .setLane(1)
                        .setBatch(batch.toBuilder().setCorrelationId(sent++))
                        .build());
            }
            peakBytes = Math.max(peakBytes, budget.bytesTaken());
            replicas.of("t1").appended(completed);
        }

        // The session requests two messages ahead, and each has some bytes besides its value.
        assertThat(peakBytes).isBetween((long) BYTES_MAX, BYTES_MAX + 3L * VALUE_BYTES);
        assertThat(budget.bytesTaken()).isZero();
        assertThat(appends.taken())
                .filteredOn(AppendStreamResponse::hasAck)
                .map(response -> response.getAck().getCorrelationId())
                .isEqualTo(LongStream.range(0, batches).boxed().toList());
    }

    private BatchAppender intake(ByteBudget budget) {
        return new BatchAppender(
                new ProduceService(
                        replicas, lookup, Optional::empty, Clock.systemUTC(), command -> new CompletableFuture<>()),
                budget,
                new Payloads(Clock.systemUTC()),
                metrics.clients());
    }

    private AppendSession appendSession(ByteBudget budget, int partitionBytesMax) {
        AppendSession session = new AppendSession(
                appends,
                OpenAuthorizer.ofAnybody(),
                intake(budget),
                budget,
                errors,
                new OpenStreams(),
                Runnable::run,
                partitionBytesMax,
                PARTITIONS_MAX);
        session.start();
        return session;
    }

    private void open(AppendSession session, int number) {
        appends.delivered();
        session.onNext(AppendStreamRequest.newBuilder()
                .setLane(number)
                .setOpen(AppendOpen.newBuilder().setPartition(WireClient.partition("t" + number, 0)))
                .build());
    }
}
