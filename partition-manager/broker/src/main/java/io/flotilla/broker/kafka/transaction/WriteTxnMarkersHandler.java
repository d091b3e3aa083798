package io.flotilla.broker.kafka.transaction;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestAuthorizer;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.kafka.group.GroupErrors;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.broker.replica.ReplicaLookup;
import io.flotilla.broker.transaction.TransactionRouter;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.Resource;
import io.flotilla.protocol.error.LogException;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.rules.OpenTransaction;
import io.flotilla.thirdparty.kafka.common.message.WriteTxnMarkersRequestData;
import io.flotilla.thirdparty.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import io.flotilla.thirdparty.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import io.flotilla.thirdparty.kafka.common.message.WriteTxnMarkersResponseData;
import io.flotilla.thirdparty.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import io.flotilla.thirdparty.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import io.flotilla.thirdparty.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Handles WriteTxnMarkers, with which an operator aborts a transaction that is open in a partition. Nobody can commit one so. */
final class WriteTxnMarkersHandler implements Handler<WriteTxnMarkersRequestData> {
    private final ReplicaLookup replicas;
    private final TransactionRouter coordinator;

    WriteTxnMarkersHandler(ReplicaLookup replicas, TransactionRouter coordinator) {
        this.replicas = replicas;
        this.coordinator = coordinator;
    }

    @Override
    public CompletableFuture<Response> handle(WriteTxnMarkersRequestData request, RequestContext context) {
        RequestAuthorizer authorizer = context.authorizer();
        boolean allowed = authorizer.allowsWithoutAudit(Operation.CLUSTER_ACTION, Resource.CLUSTER)
                || authorizer.denial(Operation.ALTER, Resource.CLUSTER).isEmpty();
        WriteTxnMarkersResponseData response = new WriteTxnMarkersResponseData();
        List<CompletableFuture<?>> aborts = new ArrayList<>();
        for (WritableTxnMarker marker : request.markers()) {
            WritableTxnMarkerResult ofMarker = new WritableTxnMarkerResult().setProducerId(marker.producerId());
            response.markers().add(ofMarker);
            for (WritableTxnMarkerTopic topic : marker.topics()) {
                WritableTxnMarkerTopicResult ofTopic = new WritableTxnMarkerTopicResult().setName(topic.name());
                ofMarker.topics().add(ofTopic);
                for (int partition : topic.partitionIndexes()) {
                    WritableTxnMarkerPartitionResult result =
                            new WritableTxnMarkerPartitionResult().setPartitionIndex(partition);
                    ofTopic.partitions().add(result);
                    CompletableFuture<Errors> abort = allowed
                            ? abort(marker, new PartitionName(topic.name(), partition))
                            : CompletableFuture.completedFuture(Errors.CLUSTER_AUTHORIZATION_FAILED);
                    aborts.add(abort.thenAccept(error -> result.setErrorCode(error.code())));
                }
            }
        }
        return CompletableFuture.allOf(aborts.toArray(CompletableFuture[]::new))
                .thenApply(all -> Response.of(response));
    }

    private CompletableFuture<Errors> abort(WritableTxnMarker marker, PartitionName name) {
        if (marker.transactionResult()) {
            return CompletableFuture.completedFuture(Errors.INVALID_REQUEST);
        }
        Partition leading;
        try {
            leading = replicas.leading(name);
        } catch (LogException refused) {
            return CompletableFuture.completedFuture(errorOf(refused));
        }
        Optional<OpenTransaction> open = leading.openTransactionOf(marker.producerId());
        if (open.isEmpty() || marker.producerEpoch() < open.get().epoch()) {
            return CompletableFuture.completedFuture(open.isEmpty() ? Errors.NONE : Errors.INVALID_PRODUCER_EPOCH);
        }
        return coordinator
                .abortOpen(leading.id(), open.get())
                .handle((aborted, failure) -> failure == null ? Errors.NONE : errorOf(failure));
    }

    private static Errors errorOf(Throwable failure) {
        return GroupErrors.causeOf(failure) instanceof LogException refused
                        && refused.code().retriable()
                ? Errors.NOT_LEADER_OR_FOLLOWER
                : TransactionErrors.of(failure);
    }
}
