package io.flotilla.broker.kafka.data;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.ProduceOrder.Ticket;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.metrics.ClientMetrics;
import io.flotilla.broker.produce.ProduceService;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.QuotaKey;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.AppendResult;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData.PartitionProduceData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData.TopicProduceData;
import io.flotilla.thirdparty.kafka.common.message.ProduceResponseData;
import io.flotilla.thirdparty.kafka.common.message.ProduceResponseData.LeaderIdAndEpoch;
import io.flotilla.thirdparty.kafka.common.message.ProduceResponseData.NodeEndpoint;
import io.flotilla.thirdparty.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import io.flotilla.thirdparty.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import io.flotilla.thirdparty.kafka.common.record.internal.MemoryRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Handles Produce, which has one batch for each partition. An acknowledged batch is fsynced on a majority regardless of
 * {@code acks}. With {@code acks=0} the client only gets no response.
 */
public final class ProduceHandler implements Handler<ProduceRequestData> {
    private static final short NO_ACKS = 0;

    /** The valid values of {@code acks}. All of them wait for a quorum here. */
    private static final Set<Short> ACKS = Set.of(NO_ACKS, (short) 1, (short) -1);

    private static final int UNKNOWN = -1;

    /** From this version on an error names the current leader. */
    private static final int VERSION_WITH_LEADERS = 10;

    private final ClusterMetadata metadata;
    private final ProduceService service;
    private final ClientMetrics metrics;

    public ProduceHandler(ClusterMetadata metadata, ProduceService service, ClientMetrics metrics) {
        this.metadata = metadata;
        this.service = service;
        this.metrics = metrics;
    }

    @Override
    public CompletableFuture<Response> handle(ProduceRequestData request, RequestContext context) {
        if (!ACKS.contains(request.acks())) {
            return CompletableFuture.completedFuture(Response.of(refusal(request)));
        }
        MetadataImage image = metadata.image();
        // Charged now, because the next request can start before this one has its response.
        ProduceResponseData response = new ProduceResponseData()
                .setThrottleTimeMs(context.charge(QuotaKey.PRODUCER_BYTE_RATE, bytesOf(request)));
        List<CompletableFuture<?>> appends = new ArrayList<>();
        List<Ticket> tickets = new ArrayList<>();
        for (TopicProduceData topic : request.topicData()) {
            TopicProduceResponse topicResponse =
                    new TopicProduceResponse().setName(topic.name()).setTopicId(topic.topicId());
            response.responses().add(topicResponse);
            for (PartitionProduceData partition : topic.partitionData()) {
                PartitionProduceResponse result = new PartitionProduceResponse().setIndex(partition.index());
                topicResponse.partitionResponses().add(result);
                appends.add(append(image, topic, partition, context, tickets)
                        .thenAccept(end -> fill(topic, partition, result, end, response, context)));
            }
        }
        Runnable sent = () -> tickets.forEach(Ticket::responded);
        return CompletableFuture.allOf(appends.toArray(CompletableFuture[]::new))
                .thenApply(done -> request.acks() == NO_ACKS ? silent(response, sent) : Response.of(response, sent));
    }

    private static long bytesOf(ProduceRequestData request) {
        long bytes = 0;
        for (TopicProduceData topic : request.topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                bytes += partition.records() == null ? 0 : partition.records().sizeInBytes();
            }
        }
        return bytes;
    }

    private static ProduceResponseData refusal(ProduceRequestData request) {
        ProduceResponseData response = new ProduceResponseData();
        request.topicData().forEach(topic -> response.responses()
                .add(new TopicProduceResponse()
                        .setName(topic.name())
                        .setTopicId(topic.topicId())
                        .setPartitionResponses(topic.partitionData().stream()
                                .map(partition -> new PartitionProduceResponse()
                                        .setIndex(partition.index())
                                        .setBaseOffset(UNKNOWN)
                                        .setErrorCode(Errors.INVALID_REQUIRED_ACKS.code())
                                        .setErrorMessage("acks is " + request.acks() + "; use 0, 1 or all"))
                                .toList())));
        return response;
    }

    /** @param tickets receives the batch's place in the order of its connection */
    private CompletableFuture<Appended> append(
            MetadataImage image,
            TopicProduceData topic,
            PartitionProduceData partition,
            RequestContext context,
            List<Ticket> tickets) {
        long beganNanos = System.nanoTime();
        CompletableFuture<Appended> appended;
        int bytes = 0;
        try {
            PartitionName name = RequestedPartition.of(image, topic.name(), topic.topicId(), partition.index());
            context.authorizer().requireOnTopic(Operation.WRITE, name.topic(), topic.topicId());
            ByteBuffer batch = batchOf(partition);
            bytes = batch.remaining();
            Ticket ticket = context.order().admit(name.ofAnyTopic(), batch);
            tickets.add(ticket);
            appended = append(name, batch, ticket);
        } catch (LogException refused) {
            appended = CompletableFuture.completedFuture(new Appended(null, refused, UNKNOWN));
        }
        int received = bytes;
        return appended.thenApply(end -> {
            metrics.appended(beganNanos, received, end.result(), end.failure());
            return end;
        });
    }

    private CompletableFuture<Appended> append(PartitionName name, ByteBuffer batch, Ticket ticket) {
        try {
            Partition leading = service.leading(name);
            long logStartOffset = leading.logStartOffset();
            return service.append(name, leading, batch, ticket.chain()).handle((result, failure) -> {
                if (failure != null) {
                    ticket.failed(failure);
                }
                return new Appended(result, failure, logStartOffset);
            });
        } catch (LogException refused) {
            ticket.failed(refused);
            throw refused;
        }
    }

    /**
     * The outcome of an append.
     *
     * @param result null if it failed
     * @param logStartOffset lets an unknown producer detect that its records were deleted; -1 if this broker does not lead
     */
    private record Appended(
            @Nullable AppendResult result, @Nullable Throwable failure, long logStartOffset) {}

    private static ByteBuffer batchOf(PartitionProduceData partition) {
        if (partition.records() instanceof MemoryRecords records && records.sizeInBytes() > 0) {
            return records.buffer();
        }
        throw new Refused(ErrorCode.INVALID_RECORD, "partition " + partition.index() + " is named without a batch");
    }

    /** The appends of one request complete on different threads, so adding a leader's endpoint locks the response. */
    private void fill(
            TopicProduceData topic,
            PartitionProduceData partition,
            PartitionProduceResponse result,
            Appended end,
            ProduceResponseData response,
            RequestContext context) {
        result.setLogStartOffset(end.logStartOffset());
        if (end.result() != null) {
            result.setBaseOffset(end.result().baseOffset());
            return;
        }
        Throwable cause =
                end.failure() == null ? new IllegalStateException("no result") : DataErrors.causeOf(end.failure());
        result.setBaseOffset(-1).setErrorCode(errorOf(cause, partition).code()).setErrorMessage(cause.getMessage());
        if (cause instanceof NotLeader elsewhere && context.version() >= VERSION_WITH_LEADERS) {
            MetadataImage image = metadata.image();
            PartitionName name = RequestedPartition.of(image, topic.name(), topic.topicId(), partition.index());
            LeaderHint.of(image, name, elsewhere).ifPresent(leader -> name(leader, result, response));
        }
    }

    /** A batch damaged in transit gets a retriable error. One that the producer built wrongly would be retried forever. */
    private static Errors errorOf(Throwable cause, PartitionProduceData partition) {
        Errors error = DataErrors.ofAppend(cause);
        if (error == Errors.CORRUPT_MESSAGE && partition.records() instanceof MemoryRecords records) {
            try {
                RecordBatch.at(records.buffer(), 0).checkCrc();
                return Errors.INVALID_RECORD;
            } catch (Refused changed) {
                return error;
            }
        }
        return error;
    }

    private static void name(LeaderHint hint, PartitionProduceResponse result, ProduceResponseData response) {
        KafkaNodes.Node leader = hint.node();
        result.setCurrentLeader(new LeaderIdAndEpoch().setLeaderId(leader.id()).setLeaderEpoch(hint.epoch()));
        synchronized (response) {
            if (response.nodeEndpoints().find(leader.id()) == null) {
                response.nodeEndpoints()
                        .add(new NodeEndpoint()
                                .setNodeId(leader.id())
                                .setHost(leader.host())
                                .setPort(leader.port())
                                .setRack(leader.rack()));
            }
        }
    }

    /** As in Kafka, a failure closes the connection, which makes the client look for the leader again. */
    private static Response silent(ProduceResponseData response, Runnable sent) {
        boolean whole = response.responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .allMatch(partition -> partition.errorCode() == Errors.NONE.code());
        return new Response(Optional.empty(), !whole, sent);
    }
}
