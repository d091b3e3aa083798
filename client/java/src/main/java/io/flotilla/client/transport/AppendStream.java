package io.flotilla.client.transport;

import com.google.protobuf.UnsafeByteOperations;
import io.flotilla.client.BrokerAddress;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.v1.AppendBatch;
import io.flotilla.protocol.v1.AppendClose;
import io.flotilla.protocol.v1.AppendOpen;
import io.flotilla.protocol.v1.AppendStreamRequest;
import io.flotilla.protocol.v1.AppendStreamResponse;
import io.flotilla.protocol.v1.ProducerServiceGrpc;
import io.flotilla.protocol.v1.TopicPartition;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A producer's stream to one broker, with a lane for each partition that it appends to there. It is closed with its
 * last lane.
 *
 * <p>Threading: confined to the producer's sender thread, except for responses, which arrive on network threads one at
 * a time.
 */
final class AppendStream {
    /** The lane number of single-partition streams, which clients and brokers used before lanes existed. */
    private static final int ONLY_LANE = 0;

    private final BrokerAddress broker;
    private final String transactionalId;
    private final ClientCall<AppendStreamRequest, AppendStreamResponse> call;
    private final StreamObserver<AppendStreamRequest> requests;
    private final OutgoingBatches outgoing;
    private final Map<Integer, AppendLane> lanes = new ConcurrentHashMap<>();
    private int lastLane = ONLY_LANE;
    private boolean cancelled;
    private volatile boolean goAwayReceived;
    private volatile @Nullable Failure end;
    private volatile long lastResponseNanos = System.nanoTime();

    AppendStream(BrokerAddress broker, Channel channel, String transactionalId, Executor senderThread) {
        this.outgoing = new OutgoingBatches(senderThread, this::write);
        this.transactionalId = transactionalId;
        this.broker = broker;
        this.call = channel.newCall(ProducerServiceGrpc.getAppendStreamMethod(), CallOptions.DEFAULT);
        this.requests = ClientCalls.asyncBidiStreamingCall(call, new Responses());
    }

    BrokerAddress broker() {
        return broker;
    }

    /**
     * Returns the {@link System#nanoTime} of the broker's last message, or of the stream's creation if there was none.
     */
    long lastResponseNanos() {
        return lastResponseNanos;
    }

    /** How many lanes are open. */
    int lanes() {
        return lanes.size();
    }

    /** Returns whether more lanes can be opened. */
    boolean isOpen() {
        return end == null && !goAwayReceived && !cancelled;
    }

    /** Opens a lane asynchronously, and reports the result to the listener. */
    AppendLane open(TopicPartition partition, AppendLane.Listener listener) {
        AppendLane lane = new AppendLane(this, ++lastLane, listener);
        lanes.put(lane.number(), lane);
        Failure ended = end;
        if (ended != null) {
            endLane(
                    lane.number(),
                    ended); // does nothing if the thread that ended the stream has already closed this lane
        } else {
            send(
                    lane,
                    AppendStreamRequest.newBuilder()
                            .setOpen(AppendOpen.newBuilder().setPartition(partition)));
        }
        return lane;
    }

    void send(AppendLane lane, long correlationId, ByteBuffer batch) {
        if (lanes.containsKey(lane.number())) {
            outgoing.add(
                    lane.number(),
                    AppendBatch.newBuilder()
                            .setTransactionalId(transactionalId)
                            .setCorrelationId(correlationId)
                            .setRecordBatch(UnsafeByteOperations.unsafeWrap(batch))
                            .build());
        }
    }

    private void send(AppendLane lane, AppendStreamRequest.Builder request) {
        if (lanes.containsKey(lane.number())) {
            outgoing.flush();
            write(request.setLane(lane.number()).build());
        }
    }

    private void write(AppendStreamRequest message) {
        if (!cancelled && end == null) {
            requests.onNext(message);
        }
    }

    void closeLane(AppendLane lane) {
        if (lanes.size() > 1 && end == null) {
            send(lane, AppendStreamRequest.newBuilder().setClose(AppendClose.getDefaultInstance()));
        }
        lanes.remove(lane.number());
        if (lanes.isEmpty()) {
            cancel();
        }
    }

    /** Closes the stream and reports this failure to all its lanes. */
    void abort(Failure failure) {
        endAll(failure);
        cancel();
    }

    private void cancel() {
        if (!cancelled) {
            cancelled = true;
            call.cancel("the producer left the stream", null);
        }
    }

    private void endAll(Failure failure) {
        end = failure; // set first, so that a concurrently opened lane sees it
        lanes.keySet().forEach(number -> endLane(number, failure));
    }

    private void endLane(int number, Failure failure) {
        AppendLane lane = lanes.remove(number);
        if (lane != null) {
            lane.listener().closed(failure);
        }
    }

    private final class Responses implements StreamObserver<AppendStreamResponse> {
        @Override
        public void onNext(AppendStreamResponse response) {
            lastResponseNanos = System.nanoTime();
            if (response.hasGoAway()) {
                goAwayReceived = true;
                lanes.values().forEach(lane -> lane.listener().goAway(response.getGoAway()));
                return;
            }
            if (response.getLane() == ONLY_LANE) {
                if (!response.hasOpened() && !response.hasReject() && !response.hasAck()) {
                    return; // a message type that is newer than this client, which may ignore it
                }
                endAll(Failure.of(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "broker " + broker + " runs a release that supports only one partition per stream,"
                                + " and is older than this client; upgrade the brokers first, then clients"));
                return;
            }
            AppendLane lane = lanes.get(response.getLane());
            if (lane != null) { // otherwise it was closed
                dispatch(lane, response);
            }
        }

        private void dispatch(AppendLane lane, AppendStreamResponse response) {
            switch (response.getResponseCase()) {
                case OPENED -> {
                    outgoing.limit(response.getOpened().getMaxBatches());
                    lane.inFlight().limit(response.getOpened().getMaxInFlightBytes());
                    lane.listener().opened(response.getOpened());
                }
                case ACK -> {
                    lane.inFlight().completed();
                    lane.listener().acknowledged(response.getAck());
                }
                case REJECT -> {
                    lane.inFlight().completed();
                    lane.listener()
                            .rejected(
                                    response.getReject().getCorrelationId(),
                                    Failure.of(response.getReject().getStatus(), broker));
                }
                case END ->
                    endLane(
                            lane.number(),
                            response.getEnd().hasStatus()
                                    ? Failure.of(response.getEnd().getStatus(), broker)
                                    : Failure.of(
                                            ErrorCode.BROKER_NOT_AVAILABLE, "broker " + broker + " ended the lane"));
                case GO_AWAY, RESPONSE_NOT_SET -> {
                    // GO_AWAY was handled for all lanes. An unset response is newer than this client, which may ignore
                    // it.
                }
            }
        }

        @Override
        public void onError(Throwable thrown) {
            endAll(Failure.of(thrown, broker));
        }

        @Override
        public void onCompleted() {
            endAll(Failure.of(ErrorCode.BROKER_NOT_AVAILABLE, "broker " + broker + " ended the append stream"));
        }
    }
}
