package io.flotilla.broker.peer;

import com.google.protobuf.UnsafeByteOperations;
import io.flotilla.broker.concurrent.Batcher;
import io.flotilla.broker.internal.v1.AbortOpenTransactionRequest;
import io.flotilla.broker.internal.v1.AbortOpenTransactionResponse;
import io.flotilla.broker.internal.v1.AddTransactionPartitionsRequest;
import io.flotilla.broker.internal.v1.AddTransactionPartitionsResponse;
import io.flotilla.broker.internal.v1.WriteMarkersRequest;
import io.flotilla.broker.internal.v1.WriteMarkersResponse;
import io.flotilla.broker.peer.wire.TransactionMessages;
import io.flotilla.broker.transaction.MarkerWriter;
import io.flotilla.broker.transaction.TransactionCoordinator;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.store.CommandFormat;
import io.flotilla.metadata.store.OutcomeFormat;
import io.flotilla.metadata.transaction.TransactionCommand;
import io.flotilla.metadata.transaction.TransactionResult;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Handles the calls of {@link RemoteTransactions}. Threading: safe for all threads. */
public final class TransactionRequestHandler {
    private final String clusterId;
    private final TransactionCoordinator coordinator;
    private final MarkerWriter markers;

    public TransactionRequestHandler(String clusterId, TransactionCoordinator coordinator, MarkerWriter markers) {
        this.clusterId = clusterId;
        this.coordinator = coordinator;
        this.markers = markers;
    }

    CompletableFuture<AddTransactionPartitionsResponse> addPartitions(AddTransactionPartitionsRequest request) {
        InternalRequests.requireCluster(clusterId, request.getClusterId());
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
        try {
            if (CommandFormat.decode(request.getCommand().asReadOnlyByteBuffer())
                            instanceof MetadataCommand.ChangeTransactions command
                    && command.changes().stream().allMatch(TransactionCommand.AddPartitions.class::isInstance)) {
                return command.changes().stream()
                        .map(TransactionCommand.AddPartitions.class::cast)
                        .toList();
            }
        } catch (IOException undecodable) {
            throw new Refused(
                    ErrorCode.UNSUPPORTED_VERSION,
                    undecodable.getMessage() + "; upgrade every broker",
                    Map.of(),
                    undecodable);
        }
        throw new Refused(
                ErrorCode.INVALID_REQUEST,
                "the command does not only add partitions to transactions; propose it instead");
    }

    CompletableFuture<WriteMarkersResponse> writeMarkers(WriteMarkersRequest request) {
        InternalRequests.requireCluster(clusterId, request.getClusterId());
        return markers.write(request.getMarkersList().stream()
                        .map(TransactionMessages::markerOf)
                        .toList())
                .thenApply(written ->
                        WriteMarkersResponse.newBuilder().addAllWritten(written).build());
    }

    CompletableFuture<AbortOpenTransactionResponse> abortOpen(AbortOpenTransactionRequest request) {
        InternalRequests.requireCluster(clusterId, request.getClusterId());
        return coordinator
                .abortOpen(
                        TransactionMessages.partitionOf(request.getTransaction()),
                        TransactionMessages.transactionOf(request.getTransaction()))
                .thenApply(aborted -> AbortOpenTransactionResponse.getDefaultInstance());
    }
}
