package io.flotilla.broker.kafka.data;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.produce.ProducerIds;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.thirdparty.kafka.common.message.InitProducerIdRequestData;
import io.flotilla.thirdparty.kafka.common.message.InitProducerIdResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Handles InitProducerId for idempotent producers. Any broker can assign an id. As in Kafka, a producer that has an id gets a new one. */
public final class InitProducerIdHandler implements Handler<InitProducerIdRequestData> {
    private final ProducerIds ids;

    public InitProducerIdHandler(ProducerIds ids) {
        this.ids = ids;
    }

    @Override
    public CompletableFuture<Response> handle(InitProducerIdRequestData request, RequestContext context) {
        if (request.transactionalId() != null) { // no transactions; all clients treat this error as fatal
            return CompletableFuture.completedFuture(Response.of(refusal(Errors.INVALID_REQUEST)));
        }
        if ((request.producerId() == RecordBatch.NO_PRODUCER) != (request.producerEpoch() == RecordBatch.NO_PRODUCER)) {
            return CompletableFuture.completedFuture(Response.of(refusal(Errors.INVALID_REQUEST)));
        }
        return ids.next().handle(InitProducerIdHandler::handle);
    }

    private static Response handle(@Nullable Long id, @Nullable Throwable failure) {
        if (id != null) {
            return Response.of(
                    new InitProducerIdResponseData().setProducerId(id).setProducerEpoch((short) 0));
        }
        boolean passes = failure != null
                && DataErrors.causeOf(failure) instanceof LogException refused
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
