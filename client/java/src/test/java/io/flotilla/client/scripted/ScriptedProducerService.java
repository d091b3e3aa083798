package io.flotilla.client.scripted;

import com.google.rpc.Status;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.v1.AppendAck;
import io.flotilla.protocol.v1.AppendBatch;
import io.flotilla.protocol.v1.AppendEnd;
import io.flotilla.protocol.v1.AppendOpened;
import io.flotilla.protocol.v1.AppendReject;
import io.flotilla.protocol.v1.AppendStreamRequest;
import io.flotilla.protocol.v1.AppendStreamResponse;
import io.flotilla.protocol.v1.DurabilityLevel;
import io.flotilla.protocol.v1.GoAway;
import io.flotilla.protocol.v1.GoAwayReason;
import io.flotilla.protocol.v1.InitProducerRequest;
import io.flotilla.protocol.v1.InitProducerResponse;
import io.flotilla.protocol.v1.ProducerServiceGrpc;
import io.grpc.stub.StreamObserver;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Append streams that obey the cluster's script. */
final class ScriptedProducerService extends ProducerServiceGrpc.ProducerServiceImplBase {
    private final ScriptedBroker broker;

    ScriptedProducerService(ScriptedBroker broker) {
        this.broker = broker;
    }

    @Override
    public void initProducer(InitProducerRequest request, StreamObserver<InitProducerResponse> answers) {
        if (broker.isSilent()) {
            return;
        }
        answers.onNext(InitProducerResponse.newBuilder()
                .setProducerId(broker.cluster.producerIds.incrementAndGet())
                .build());
        answers.onCompleted();
    }

    @Override
    public StreamObserver<AppendStreamRequest> appendStream(StreamObserver<AppendStreamResponse> answers) {
        return new Stream(answers);
    }

    /** A stream with its lanes; a script's breaks break it whole. */
    private final class Stream implements StreamObserver<AppendStreamRequest> {
        private final StreamObserver<AppendStreamResponse> answers;
        private final Map<Integer, io.flotilla.protocol.v1.TopicPartition> lanes = new HashMap<>();
        private boolean over;

        Stream(StreamObserver<AppendStreamResponse> answers) {
            this.answers = answers;
            broker.cluster.appendStreams.incrementAndGet();
            answers.onNext(AppendStreamResponse.getDefaultInstance()); // as if of a kind that clients do not know yet
        }

        @Override
        public synchronized void onNext(AppendStreamRequest request) {
            if (over || broker.isSilent()) {
                return;
            }
            int lane = request.getLane();
            switch (request.getRequestCase()) {
                case OPEN -> open(lane, request.getOpen().getPartition());
                case BATCH -> {
                    if (lanes.containsKey(lane)) {
                        batch(lane, request.getBatch());
                    }
                }
                case CLOSE -> {
                    if (lanes.remove(lane) != null) {
                        broker.cluster.lanes.decrementAndGet();
                        answer(lane, AppendStreamResponse.newBuilder().setEnd(AppendEnd.getDefaultInstance()));
                    }
                }
                case BATCHES -> throw new IllegalArgumentException("this broker has not reported max_batches");
                case REQUEST_NOT_SET -> throw new IllegalArgumentException("empty request");
            }
        }

        private void answer(int lane, AppendStreamResponse.Builder response) {
            answers.onNext(
                    response.setLane(broker.cluster.knowsLanes ? lane : 0).build());
        }

        private void open(int lane, io.flotilla.protocol.v1.TopicPartition partition) {
            TopicPartition opened = ScriptedCluster.unwire(partition);
            Status refusal = refusalOf(partition);
            if (refusal != null) {
                answer(
                        lane,
                        AppendStreamResponse.newBuilder()
                                .setEnd(AppendEnd.newBuilder().setStatus(refusal)));
                return;
            }
            lanes.put(lane, partition);
            broker.cluster.lanes.incrementAndGet();
            answer(
                    lane,
                    AppendStreamResponse.newBuilder()
                            .setOpened(AppendOpened.newBuilder()
                                    .setLeaderEpoch(broker.cluster.epochs.getOrDefault(opened, 0))
                                    .setMaxBatchBytes(1 << 20)
                                    .setMaxInFlightBytes(8 << 20)));
        }

        /** Null if this broker leads the partition, and of the topic that is meant. */
        private @Nullable Status refusalOf(io.flotilla.protocol.v1.TopicPartition partition) {
            String id = broker.cluster.topicId(partition.getTopic());
            if (!partition.getTopicId().isEmpty() && !partition.getTopicId().equals(id)) {
                return broker.cluster.status(ErrorCode.UNKNOWN_TOPIC, null, Map.of("topic_id", id));
            }
            TopicPartition named = ScriptedCluster.unwire(partition);
            return broker.leads(named) ? null : broker.cluster.status(ErrorCode.NOT_LEADER, named, Map.of());
        }

        private void batch(int lane, AppendBatch batch) {
            io.flotilla.protocol.v1.TopicPartition partition = Objects.requireNonNull(lanes.get(lane));
            Status refusal = refusalOf(partition);
            if (refusal != null) {
                reject(lane, batch, refusal);
                return;
            }
            TopicPartition to = ScriptedCluster.unwire(partition);
            ScriptedLog log = broker.cluster.log(to);
            ByteBuffer bytes = batch.getRecordBatch().asReadOnlyByteBuffer();
            Script.Step step = broker.cluster.script.next();
            if (step instanceof Script.Serve) {
                answer(lane, to, batch, log.append(bytes));
            } else if (step instanceof Script.Reject reject) {
                reject(lane, batch, broker.cluster.status(reject.code(), to, Map.of()));
            } else if (step instanceof Script.AppendThenBreak) {
                log.append(bytes);
                fail(io.grpc.Status.UNAVAILABLE
                        .withDescription("scripted break")
                        .asRuntimeException());
            } else if (step instanceof Script.Break) {
                fail(io.grpc.Status.UNAVAILABLE
                        .withDescription("scripted break")
                        .asRuntimeException());
            } else if (step instanceof Script.AppendThenTimeOut) {
                log.append(bytes);
                reject(lane, batch, broker.cluster.status(ErrorCode.TIMEOUT, to, Map.of()));
            } else if (step instanceof Script.SendGoAway) {
                end();
                answers.onNext(AppendStreamResponse.newBuilder()
                        .setGoAway(GoAway.newBuilder().setReason(GoAwayReason.GO_AWAY_REASON_SHUTDOWN))
                        .build());
            }
        }

        private void answer(int lane, TopicPartition to, AppendBatch batch, ScriptedLog.Result result) {
            if (result.error().isPresent()) {
                reject(lane, batch, broker.cluster.status(result.error().get(), to, Map.of()));
                return;
            }
            answer(
                    lane,
                    AppendStreamResponse.newBuilder()
                            .setAck(AppendAck.newBuilder()
                                    .setCorrelationId(batch.getCorrelationId())
                                    .setBaseOffset(result.baseOffset())
                                    .setDuplicate(result.duplicate())
                                    .setLeaderEpoch(1)
                                    .setDurability(DurabilityLevel.DURABILITY_LEVEL_FSYNCED_QUORUM)));
        }

        private void reject(int lane, AppendBatch batch, Status status) {
            answer(
                    lane,
                    AppendStreamResponse.newBuilder()
                            .setReject(AppendReject.newBuilder()
                                    .setCorrelationId(batch.getCorrelationId())
                                    .setStatus(status)));
        }

        private void end() {
            if (!over) {
                over = true;
                broker.cluster.appendStreams.decrementAndGet();
            }
            broker.cluster.lanes.addAndGet(-lanes.size());
            lanes.clear();
        }

        private void fail(Throwable error) {
            end();
            answers.onError(error);
        }

        @Override
        public synchronized void onError(Throwable cancelled) {
            end();
        }

        @Override
        public synchronized void onCompleted() {
            if (!over) {
                end();
                answers.onCompleted();
            }
        }
    }
}
