package io.flotilla.broker.kafka.transaction;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.transaction.TransactionCoordinator;
import io.flotilla.metadata.transaction.ProducerEpoch;
import io.flotilla.metadata.transaction.TransactionCommand;
import io.flotilla.thirdparty.kafka.common.message.AddOffsetsToTxnRequestData;
import io.flotilla.thirdparty.kafka.common.message.AddOffsetsToTxnResponseData;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Handles AddOffsetsToTxn, which makes a consumer group part of a transaction. */
final class AddOffsetsToTxnHandler implements Handler<AddOffsetsToTxnRequestData> {
    private final TransactionCoordinator coordinator;
    private final EndTxnOrder order;

    AddOffsetsToTxnHandler(TransactionCoordinator coordinator, EndTxnOrder order) {
        this.coordinator = coordinator;
        this.order = order;
    }

    @Override
    public CompletableFuture<Response> handle(AddOffsetsToTxnRequestData request, RequestContext context) {
        String id = request.transactionalId();
        var command = new TransactionCommand.AddPartitions(
                id,
                new ProducerEpoch(request.producerId(), request.producerEpoch()),
                List.of(),
                List.of(request.groupId()),
                false);
        return TransactionErrors.ofSender(id, request.groupId(), context)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> TransactionErrors.of(
                        order.add(id, context.connectedNanos(), () -> coordinator.addPartitions(command))))
                .thenApply(error -> Response.of(new AddOffsetsToTxnResponseData().setErrorCode(error.code())));
    }
}
