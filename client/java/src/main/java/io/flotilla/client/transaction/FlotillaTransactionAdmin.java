package io.flotilla.client.transaction;

import io.flotilla.client.TopicPartition;
import io.flotilla.client.TransactionAdmin;
import io.flotilla.client.TransactionDescription;
import io.flotilla.client.TransactionState;
import io.flotilla.client.group.CoordinatorCalls;
import io.flotilla.client.group.WireGroups;
import io.flotilla.client.transport.BlockingCalls;
import io.flotilla.client.transport.WirePartition;
import io.flotilla.protocol.v1.AbortTransactionRequest;
import io.flotilla.protocol.v1.DescribeTransactionRequest;
import io.flotilla.protocol.v1.ListTransactionsRequest;
import io.flotilla.protocol.v1.ListTransactionsResponse;
import io.flotilla.protocol.v1.TransactionServiceGrpc;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.Optional;

/** Implements {@link TransactionAdmin} with calls to the coordinator. Threading: thread-safe. */
public final class FlotillaTransactionAdmin implements TransactionAdmin {
    private final CoordinatorCalls calls;
    private final Duration timeout;

    public FlotillaTransactionAdmin(CoordinatorCalls calls, Duration timeout) {
        this.calls = calls;
        this.timeout = timeout;
    }

    @Override
    public Listing list(boolean includeIdle) {
        ListTransactionsResponse response = call(
                TransactionServiceGrpc.getListTransactionsMethod(),
                ListTransactionsRequest.newBuilder().setIncludeIdle(includeIdle).build());
        return new Listing(
                response.getTransactionsList().stream()
                        .map(FlotillaTransactionAdmin::description)
                        .toList(),
                response.getOmittedCount(),
                response.getHangingList().stream()
                        .map(WireGroups::openTransaction)
                        .toList());
    }

    @Override
    public TransactionDescription describe(String id) {
        return description(call(
                        TransactionServiceGrpc.getDescribeTransactionMethod(),
                        DescribeTransactionRequest.newBuilder()
                                .setTransactionalId(id)
                                .build())
                .getTransaction());
    }

    @Override
    public boolean abort(String id) {
        return abort(AbortTransactionRequest.newBuilder().setTransactionalId(id));
    }

    private boolean abort(AbortTransactionRequest.Builder request) {
        return call(TransactionServiceGrpc.getAbortTransactionMethod(), request.build())
                .getAborted();
    }

    @Override
    public boolean abortHanging(TopicPartition partition) {
        return abort(AbortTransactionRequest.newBuilder().setPartition(WirePartition.toProto(partition)));
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return BlockingCalls.await(calls.call(method, request, timeout));
    }

    private static TransactionDescription description(io.flotilla.protocol.v1.TransactionDescription wire) {
        return new TransactionDescription(
                wire.getProducer().getTransactionalId(),
                stateOf(wire),
                wire.getProducer().getProducerId(),
                wire.getProducer().getProducerEpoch(),
                WireGroups.duration(wire.getTimeout()),
                wire.hasOpenFor() ? Optional.of(WireGroups.duration(wire.getOpenFor())) : Optional.empty(),
                wire.getPartitionCount(),
                wire.getPartitionsList().stream().map(WirePartition::fromProto).toList(),
                wire.getGroupsList());
    }

    private static TransactionState stateOf(io.flotilla.protocol.v1.TransactionDescription wire) {
        return switch (wire.getState()) {
            case TRANSACTION_STATE_EMPTY -> TransactionState.EMPTY;
            case TRANSACTION_STATE_ONGOING -> TransactionState.ONGOING;
            case TRANSACTION_STATE_PREPARE_COMMIT -> TransactionState.PREPARE_COMMIT;
            case TRANSACTION_STATE_PREPARE_ABORT -> TransactionState.PREPARE_ABORT;
            case TRANSACTION_STATE_COMPLETE_COMMIT -> TransactionState.COMPLETE_COMMIT;
            case TRANSACTION_STATE_COMPLETE_ABORT -> TransactionState.COMPLETE_ABORT;
            case TRANSACTION_STATE_UNSPECIFIED, UNRECOGNIZED -> TransactionState.UNKNOWN;
        };
    }
}
