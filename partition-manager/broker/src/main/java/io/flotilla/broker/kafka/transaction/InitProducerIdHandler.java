package io.flotilla.broker.kafka.transaction;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.kafka.group.GroupErrors;
import io.flotilla.broker.produce.ProducerIds;
import io.flotilla.broker.transaction.TransactionCoordinator;
import io.flotilla.metadata.transaction.ProducerEpoch;
import io.flotilla.metadata.transaction.TransactionResult;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.thirdparty.kafka.common.message.InitProducerIdRequestData;
import io.flotilla.thirdparty.kafka.common.message.InitProducerIdResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Handles InitProducerId. Any broker can assign the id of an idempotent producer; as in Kafka, one that has an id gets a new one. A
 * transactional producer asks its coordinator. */
final class InitProducerIdHandler implements Handler<InitProducerIdRequestData> {
    private final ProducerIds ids;
    private final TransactionCoordinator coordinator;

    InitProducerIdHandler(ProducerIds ids, TransactionCoordinator coordinator) {
        this.coordinator = coordinator;
        this.ids = ids;
    }

    @Override
    public CompletableFuture<Response> handle(InitProducerIdRequestData request, RequestContext context) {
        if ("".equals(request.transactionalId())
                || (request.producerId() == RecordBatch.NO_PRODUCER)
                        != (request.producerEpoch() == RecordBatch.NO_PRODUCER)) {
            return CompletableFuture.completedFuture(Response.of(refusal(Errors.INVALID_REQUEST)));
        }
        @Nullable String id = request.transactionalId();
        if (id != null) {
            return coordinator
                    .initProducer(
                            id,
                            new ProducerEpoch(request.producerId(), request.producerEpoch()),
                            request.transactionTimeoutMs())
                    .thenApply(TransactionResult::orThrow)
                    .handle((result, failure) -> Response.of(
                            failure == null
                                    ? new InitProducerIdResponseData()
                                            .setProducerId(result.producer().producerId())
                                            .setProducerEpoch(result.producer().epoch())
                                    : refusal(TransactionErrors.of(failure))));
        }
        return ids.next().handle(InitProducerIdHandler::handle);
    }

    private static Response handle(@Nullable Long id, @Nullable Throwable failure) {
        if (id != null) {
            return Response.of(
                    new InitProducerIdResponseData().setProducerId(id).setProducerEpoch((short) 0));
        }
        boolean passes = failure != null
                && GroupErrors.causeOf(failure) instanceof LogException refused
                && refused.code().retriable();
        // Unlike other retriable errors, this one does not make clients look for a transaction coordinator.
        return Response.of(refusal(passes ? Errors.COORDINATOR_LOAD_IN_PROGRESS : Errors.UNKNOWN_SERVER_ERROR));
    }

    private static InitProducerIdResponseData refusal(Errors error) {
        return new InitProducerIdResponseData()
                .setErrorCode(error.code())
                .setProducerId(-1)
                .setProducerEpoch((short) -1);
    }
}
