package io.flotilla.broker.grpc.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.Status;
import io.flotilla.broker.concurrent.OpenStreams;
import io.flotilla.broker.grpc.WireClient;
import io.flotilla.broker.grpc.auth.OpenAuthorizer;
import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.broker.metrics.BrokerMetrics;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.broker.produce.ProduceService;
import io.flotilla.broker.replica.ReplicaLookup;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.v1.AppendBatch;
import io.flotilla.protocol.v1.AppendBatches;
import io.flotilla.protocol.v1.AppendClose;
import io.flotilla.protocol.v1.AppendOpen;
import io.flotilla.protocol.v1.AppendStreamRequest;
import io.flotilla.protocol.v1.AppendStreamResponse;
import io.flotilla.protocol.v1.BrokerEndpoint;
import io.flotilla.protocol.v1.GoAwayReason;
import io.flotilla.protocol.v1.LaneBatch;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One append stream over partitions whose appends end when the test says so. */
class AppendSessionTest {
    private static final int LANE_BYTES_MAX = 10_000;
    private static final int LANES_MAX = 3;
    private static final int NEW_LEADER = 2;

    private final FakeReplicas replicas = new FakeReplicas("a", "b");
    private final FakeReplicas.Replica a = replicas.of("a");
    private final FakeReplicas.Replica b = replicas.of("b");
    private final RecordedCall<AppendStreamResponse> call = new RecordedCall<>();
    private final BrokerMetrics metrics = BrokerMetrics.open();
    private final OpenStreams streams = new OpenStreams();
    private final AppendSession session = session();

    private AppendSession session() {
        ByteBudget budget = new ByteBudget(1 << 20);
        ReplicaLookup lookup = new ReplicaLookup(replicas, replicas::find);
        AppendSession opened = new AppendSession(
                call,
                OpenAuthorizer.ofAnybody(),
                new BatchAppender(
                        new ProduceService(
                                replicas,
                                lookup,
                                Optional::empty,
                                Clock.systemUTC(),
                                command -> new CompletableFuture<>()),
                        budget,
                        new Payloads(Clock.systemUTC()),
                        metrics.clients()),
                budget,
                new ErrorResponses(
                        id -> Optional.of(
                                BrokerEndpoint.newBuilder().setBrokerId(id).build()),
                        code -> {}),
                streams,
                Runnable::run,
                LANE_BYTES_MAX,
                LANES_MAX);
        opened.start();
        return opened;
    }

    @AfterEach
    void close() {
        metrics.close();
    }

    private void tell(AppendStreamRequest message) {
        call.delivered();
        session.onNext(message);
    }

    private void open(int lane, String topic) {
        tell(AppendStreamRequest.newBuilder()
                .setLane(lane)
                .setOpen(AppendOpen.newBuilder().setPartition(WireClient.partition(topic, 0)))
                .build());
    }

    private void send(int lane, long correlationId) {
        tell(AppendStreamRequest.newBuilder()
                .setLane(lane)
                .setBatch(AppendBatch.newBuilder()
                        .setCorrelationId(correlationId)
                        .setRecordBatch(ByteString.copyFrom(WireClient.batch("v"))))
                .build());
    }

    /** Sends one message with a batch for each of the lanes, numbered from 10. */
    private void sendTogether(List<Integer> lanes) {
        AppendBatches.Builder batches = AppendBatches.newBuilder();
        for (int lane : lanes) {
            batches.addBatches(LaneBatch.newBuilder()
                    .setLane(lane)
                    .setBatch(AppendBatch.newBuilder()
                            .setCorrelationId(10L + batches.getBatchesCount())
                            .setRecordBatch(ByteString.copyFrom(WireClient.batch("v")))));
        }
        tell(AppendStreamRequest.newBuilder().setBatches(batches).build());
    }

    private void close(int lane) {
        tell(AppendStreamRequest.newBuilder()
                .setLane(lane)
                .setClose(AppendClose.getDefaultInstance())
                .build());
    }

    /** What was said since the last call, as {@code lane:what}. */
    private List<String> said() {
        return call.taken().stream().map(AppendSessionTest::text).toList();
    }

    private static String text(AppendStreamResponse response) {
        return response.getLane() + ":"
                + switch (response.getResponseCase()) {
                    case OPENED -> "opened";
                    case ACK -> "ack " + response.getAck().getCorrelationId();
                    case REJECT -> "reject " + response.getReject().getCorrelationId();
                    case GO_AWAY -> "go away";
                    case END ->
                        "end"
                                + (response.getEnd().hasStatus()
                                        ? " " + reason(response.getEnd().getStatus())
                                        : "");
                    case RESPONSE_NOT_SET -> "nothing";
                };
    }

    private static String reason(Status status) {
        return WireClient.reasonOf(status).replace("ERROR_REASON_", "");
    }

    @Test
    void shouldAnswerEachLaneInItsOrderWhateverTheOthersWaitFor() {
        open(1, "a");
        open(7, "b");
        send(1, 10);
        send(1, 11);
        send(7, 20);
        assertThat(said()).containsExactly("1:opened", "7:opened");

        b.appended(0);
        assertThat(said()).containsExactly("7:ack 20");
        a.appended(1);
        assertThat(said()).isEmpty();
        a.appended(0);
        assertThat(said()).containsExactly("1:ack 10", "1:ack 11");
    }

    @Test
    void shouldAppendTheBatchesOfOneMessageAsIfEachHadItsOwn() {
        open(1, "a");
        open(2, "b");
        sendTogether(List.of(1, 2, 9, 1));
        assertThat(said()).containsExactly("1:opened", "2:opened", "9:end INVALID_REQUEST");

        b.appended(0);
        a.appended(0);
        a.appended(1);

        assertThat(said()).containsExactly("2:ack 11", "1:ack 10", "1:ack 13");
    }

    @Test
    void shouldTellHowManyBatchesAMessageMayHave() {
        open(1, "a");

        assertThat(call.taken().get(0).getOpened().getMaxBatches()).isEqualTo(AppendSession.BATCHES_PER_MESSAGE_MAX);
    }

    @Test
    void shouldRefuseAMessageWithTenTimesTheBatches() {
        open(1, "a");

        sendTogether(Collections.nCopies(10 * AppendSession.BATCHES_PER_MESSAGE_MAX, 1));

        assertThatThrownBy(call::isCompleted).cause().hasMessageContaining("2560 batches; send at most 256");
        assertThat(said()).containsExactly("1:opened");
    }

    @Test
    void shouldAnswerWhatWasSentBeforeItClosesALane() {
        open(1, "a");
        open(2, "b");
        send(1, 10);
        close(1);
        assertThat(said()).containsExactly("1:opened", "2:opened");

        a.appended(0);

        assertThat(said()).containsExactly("1:ack 10", "1:end");
        send(2, 20);
        b.appended(0);
        assertThat(said()).containsExactly("2:ack 20");
        open(1, "b");
        assertThat(said()).containsExactly("1:opened");
    }

    @Test
    void shouldEndALaneWithTheNewLeaderOnceTheLeadershipIsLost() throws InvalidProtocolBufferException {
        open(1, "a");
        open(2, "b");
        send(1, 10);
        said();

        a.ledBy(NEW_LEADER);
        session.check();
        send(1, 11);
        assertThat(said()).as("an answer is due").isEmpty();
        a.appended(0);

        var last = call.taken();
        assertThat(last).extracting(AppendSessionTest::text).containsExactly("1:ack 10", "1:end NOT_LEADER");
        assertThat(last.get(1)
                        .getEnd()
                        .getStatus()
                        .getDetails(1)
                        .unpack(io.flotilla.protocol.v1.NotLeader.class)
                        .getLeader()
                        .getBrokerId())
                .isEqualTo(NEW_LEADER);
        send(2, 20);
        b.appended(0);
        assertThat(said()).containsExactly("2:ack 20");
    }

    @Test
    void shouldEndALaneWhenABatchFailsForWantOfLeadership() {
        open(1, "a");
        send(1, 10);
        send(1, 11);
        said();

        a.failed(0, new NotLeader("lost", 2, Optional.empty()));
        assertThat(said()).containsExactly("1:reject 10");
        a.failed(1, new NotLeader("lost", 2, Optional.empty()));
        assertThat(said()).containsExactly("1:reject 11", "1:end NOT_LEADER");
    }

    @Test
    void shouldEndALaneRatherThanLetABatchOvertakeOneThatWillBeRetried() {
        open(1, "a");
        send(1, 10);
        said();

        a.failed(0, new Refused(ErrorCode.LEADER_NOT_READY, "the leadership is being transferred"));
        send(1, 11);

        assertThat(said()).containsExactly("1:reject 10", "1:end LEADER_NOT_READY");
        assertThat(a.batches()).hasSize(1);
    }

    @Test
    void shouldEndTheStreamOfTheOnlyLaneRatherThanLetABatchOvertake() {
        open(0, "a");
        send(0, 10);
        send(0, 11);
        said();

        a.failed(1, new Refused(ErrorCode.DISK_FULL, "no space"));
        send(0, 12);
        a.appended(0);

        assertThat(a.batches()).hasSize(2);
        assertThat(said()).containsExactly("0:ack 10", "0:reject 11", "0:reject 12");
        assertThatThrownBy(call::isCompleted).cause().hasMessageContaining("no space");
        assertThat(streams.count()).isZero();
    }

    @Test
    void shouldKeepTheLaneOfAProducerWhoseSequenceNumbersKeepTheOrder() {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, 1_000);
        assertThat(builder.tryAppend(1_000, null, new byte[1], List.of())).isTrue();
        AppendStreamRequest numbered = AppendStreamRequest.newBuilder()
                .setLane(1)
                .setBatch(AppendBatch.newBuilder().setRecordBatch(ByteString.copyFrom(builder.build(7, (short) 0, 0))))
                .build();
        open(1, "a");
        tell(numbered);

        a.failed(0, new Refused(ErrorCode.TIMEOUT, "no majority"));
        tell(numbered);
        a.appended(1);

        assertThat(said()).containsExactly("1:opened", "1:reject 0", "1:ack 0");
    }

    @Test
    void shouldKeepNothingOfAnIdleLaneWhoseTopicIsDeleted() {
        open(1, "a");
        open(2, "b");
        said();

        replicas.delete("a");
        session.check();

        assertThat(said()).containsExactly("1:end UNKNOWN_TOPIC");
        send(1, 10);
        assertThat(said()).as("sent before the client heard of the end").isEmpty();
        open(1, "b");
        assertThat(said()).containsExactly("1:opened");
    }

    @Test
    void shouldNotAppendToATopicThatTookTheNameOfALanesOne() {
        open(1, "a");
        open(0, "a");
        said();

        replicas.create("a");
        send(1, 10);

        assertThat(said()).containsExactly("1:reject 10", "1:end UNKNOWN_TOPIC");
        send(0, 20);
        replicas.of("a").appended(0);
        assertThat(said()).as("of a client that knows no ids").containsExactly("0:ack 20");
    }

    @Test
    void shouldRefuseWhatIsNoLaneAndGoOnWithTheOthers() {
        open(1, "a");
        said();

        open(2, "nowhere");
        send(3, 30);
        open(-1, "a");
        open(4, "a");
        open(5, "b");
        open(6, "b");

        assertThat(said())
                .containsExactly(
                        "2:end UNKNOWN_TOPIC",
                        "3:end INVALID_REQUEST",
                        "-1:end INVALID_REQUEST",
                        "4:opened",
                        "5:opened",
                        "6:end INVALID_REQUEST");
        open(5, "a");
        assertThat(said()).as("already open").containsExactly("5:end INVALID_REQUEST");
        send(1, 10);
        a.appended(0);
        assertThat(said()).containsExactly("1:ack 10");
    }

    @Test
    void shouldReadNoFurtherWhileALaneIsFull() {
        open(1, "a");
        open(2, "b");
        send(2, 20);
        int batches = 0;
        while (call.isAsked()) {
            send(1, batches++);
        }
        assertThat(batches).isGreaterThan(LANE_BYTES_MAX / 200);

        b.appended(0);
        assertThat(call.isAsked()).isFalse();
        for (int answered = 0; answered < batches; answered++) {
            a.appended(answered);
        }
        assertThat(call.isAsked()).isTrue();
    }

    @Test
    void shouldReadNoFurtherWhileTheClientTakesNoAnswers() {
        open(1, "a");
        open(2, "b");
        call.ready(false);
        int batches = 0;
        while (call.isAsked()) {
            send(1 + batches % 2, batches);
            (batches % 2 == 0 ? a : b).appended(batches / 2);
            batches++;
        }
        assertThat(batches).isGreaterThan(LANE_BYTES_MAX / 200);

        call.ready(true);
        assertThat(call.isAsked()).isTrue();
    }

    @Test
    void shouldTellTheClientToGoOnceAllLanesAreAnswered() {
        open(1, "a");
        open(2, "b");
        send(1, 10);
        said();

        session.goAway();
        assertThat(said()).isEmpty();
        a.appended(0);

        assertThat(said()).containsExactly("1:ack 10", "0:go away");
        assertThat(call.isCompleted()).isTrue();
        assertThat(streams.count()).isZero();
    }

    @Test
    void shouldEndTheStreamOfAClientWithoutLanes() {
        open(0, "a");
        send(0, 10);
        said();

        a.ledBy(NEW_LEADER);
        session.check();
        a.appended(0);
        assertThat(said()).as("it learns by its next batch").containsExactly("0:ack 10");
        send(0, 11);

        var last = call.taken();
        assertThat(last).extracting(AppendSessionTest::text).containsExactly("0:reject 11", "0:go away");
        assertThat(last.get(1).getGoAway().getReason()).isEqualTo(GoAwayReason.GO_AWAY_REASON_LEADER_CHANGED);
        assertThat(last.get(1).getGoAway().getLeader().getBrokerId()).isEqualTo(NEW_LEADER);
        assertThat(call.isCompleted()).isTrue();
    }
}
