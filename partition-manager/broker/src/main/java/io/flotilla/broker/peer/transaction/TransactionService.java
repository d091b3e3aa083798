package io.flotilla.broker.peer.transaction;

import com.google.protobuf.UnsafeByteOperations;
import io.flotilla.broker.concurrent.Batcher;
import io.flotilla.broker.internal.v1.AbortOpenTransactionRequest;
import io.flotilla.broker.internal.v1.AbortOpenTransactionResponse;
import io.flotilla.broker.internal.v1.AddTransactionPartitionsRequest;
import io.flotilla.broker.internal.v1.AddTransactionPartitionsResponse;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.internal.v1.WriteMarkersRequest;
import io.flotilla.broker.internal.v1.WriteMarkersResponse;
import io.flotilla.broker.peer.InternalRequests;
import io.flotilla.broker.peer.PeerServer;
import io.flotilla.broker.transaction.MarkerWriter;
import io.flotilla.broker.transaction.TransactionCoordinator;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.store.OutcomeFormat;
import io.flotilla.metadata.transaction.TransactionCommand;
import io.flotilla.metadata.transaction.TransactionResult;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Serves the calls of {@link RemoteTransactions}. Threading: safe for all threads. */
public final class TransactionService {
    private final TransactionCoordinator coordinator;
    private final MarkerWriter markers;

    public TransactionService(TransactionCoordinator coordinator, MarkerWriter markers) {
        this.coordinator = coordinator;
        this.markers = markers;
    }

    public void addTo(PeerServer server) {
        server.serveAsync(InternalServiceGrpc.getAddTransactionPartitionsMethod(), this::addPartitions);
        server.serveAsync(InternalServiceGrpc.getWriteMarkersMethod(), this::writeMarkers);
        server.serveAsync(InternalServiceGrpc.getAbortOpenTransactionMethod(), this::abortOpen);
    }

    private CompletableFuture<AddTransactionPartitionsResponse> addPartitions(AddTransactionPartitionsRequest request) {
        List<CompletableFuture<TransactionResult>> results = Batcher.combining(() ->
                commandsOf(request).stream().map(coordinator::addPartitions).toList());
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    Outcome outcome = new Outcome.Accepted(
                            coordinator.image().version(),
                            new Result.TransactionsChanged(results.stream()
                                    .map(CompletableFuture::join)
                                    .toList()));
                    return AddTransactionPartitionsResponse.newBuilder()
                            .setOutcome(UnsafeByteOperations.unsafeWrap(OutcomeFormat.encode(outcome)))
                            .build();
                });
    }

    private static List<TransactionCommand.AddPartitions> commandsOf(AddTransactionPartitionsRequest request) {
        if (InternalRequests.commandOf(request.getCommand()) instanceof MetadataCommand.ChangeTransactions command
                && command.changes().stream().allMatch(TransactionCommand.AddPartitions.class::isInstance)) {
            return command.changes().stream()
                    .map(TransactionCommand.AddPartitions.class::cast)
                    .toList();
        }
        throw new Refused(
                ErrorCode.INVALID_REQUEST,
                "the command does not only add partitions to transactions; propose it instead");
    }

    private CompletableFuture<WriteMarkersResponse> writeMarkers(WriteMarkersRequest request) {
        return markers.write(request.getMarkersList().stream()
                        .map(TransactionMessages::markerOf)
                        .toList())
                .thenApply(written ->
                        WriteMarkersResponse.newBuilder().addAllWritten(written).build());
    }

    private CompletableFuture<AbortOpenTransactionResponse> abortOpen(AbortOpenTransactionRequest request) {
        return coordinator
                .abortOpen(
                        TransactionMessages.partitionOf(request.getTransaction()),
                        TransactionMessages.transactionOf(request.getTransaction()))
                .thenApply(aborted -> AbortOpenTransactionResponse.getDefaultInstance());
    }
}
