package io.flotilla.broker.grpc.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.flotilla.broker.concurrent.OpenStreams;
import io.flotilla.broker.grpc.WireClient;
import io.flotilla.broker.grpc.auth.OpenAuthorizer;
import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.broker.metrics.BrokerMetrics;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.broker.produce.ProduceService;
import io.flotilla.broker.replica.ReplicaLookup;
import io.flotilla.protocol.v1.AppendBatch;
import io.flotilla.protocol.v1.AppendOpen;
import io.flotilla.protocol.v1.AppendStreamRequest;
import io.flotilla.protocol.v1.AppendStreamResponse;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Batches are received, appended and acknowledged on many threads. A lost wake would leave a client waiting. */
class AppendSessionThreadsTest {
    private static final int LANES = 3;
    private static final int BATCHES = 20_000;

    /** Room for a few batches: lanes and budget are full again and again. */
    private static final int LANE_BYTES_MAX = 500;

    private static final int BUDGET_BYTES = 900;

    @Test
    void shouldAnswerEveryBatchInTheOrderOfItsLane() throws InterruptedException {
        Random random = new Random(7);
        ByteString batch = ByteString.copyFrom(WireClient.batch("v"));
        FakeReplicas replicas = new FakeReplicas("a");
        RecordedCall<AppendStreamResponse> call = new RecordedCall<>();
        ExecutorService pool = Executors.newFixedThreadPool(4);
        try (BrokerMetrics metrics = BrokerMetrics.open()) {
            replicas.of("a").appendOn(pool);
            AppendSession session = session(call, replicas, metrics, pool);
            for (int lane = 1; lane <= LANES; lane++) {
                tell(
                        call,
                        session,
                        AppendStreamRequest.newBuilder()
                                .setLane(lane)
                                .setOpen(AppendOpen.newBuilder().setPartition(WireClient.partition("a", 0))));
            }
            long[] sent = new long[LANES + 1];
            for (int i = 0; i < BATCHES; i++) {
                if (random.nextInt(100) == 0) {
                    call.ready(false);
                    pool.execute(() -> call.ready(true));
                }
                int lane = 1 + random.nextInt(LANES);
                tell(
                        call,
                        session,
                        AppendStreamRequest.newBuilder()
                                .setLane(lane)
                                .setBatch(AppendBatch.newBuilder()
                                        .setCorrelationId(sent[lane]++)
                                        .setRecordBatch(batch)));
            }
            session.onCompleted();
            await().atMost(WireClient.PATIENCE).until(call::isCompleted);

            List<AppendStreamResponse> answers = call.taken();
            for (int lane = 1; lane <= LANES; lane++) {
                assertThat(acknowledged(answers, lane))
                        .isEqualTo(LongStream.range(0, sent[lane]).boxed().toList());
            }
        } finally {
            pool.shutdownNow();
        }
    }

    private static void tell(
            RecordedCall<AppendStreamResponse> call, AppendSession session, AppendStreamRequest.Builder message)
            throws InterruptedException {
        call.awaitAsked(WireClient.PATIENCE);
        call.delivered();
        session.onNext(message.build());
    }

    private static AppendSession session(
            RecordedCall<AppendStreamResponse> call,
            FakeReplicas replicas,
            BrokerMetrics metrics,
            ExecutorService pool) {
        ByteBudget budget = new ByteBudget(BUDGET_BYTES);
        ProduceService service = new ProduceService(
                replicas,
                new ReplicaLookup(replicas, replicas::find),
                Optional::empty,
                Clock.systemUTC(),
                command -> new CompletableFuture<>());
        AppendSession session = new AppendSession(
                call,
                OpenAuthorizer.ofAnybody(),
                new BatchAppender(service, budget, new Payloads(Clock.systemUTC()), metrics.clients()),
                budget,
                new ErrorResponses(id -> Optional.empty(), code -> {}),
                new OpenStreams(),
                pool,
                LANE_BYTES_MAX,
                LANES);
        session.start();
        return session;
    }

    private static List<Long> acknowledged(List<AppendStreamResponse> answers, int lane) {
        List<Long> ids = new ArrayList<>();
        for (AppendStreamResponse answer : answers) {
            if (answer.getLane() == lane && answer.hasAck()) {
                ids.add(answer.getAck().getCorrelationId());
            }
        }
        return ids;
    }
}
