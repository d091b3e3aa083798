package io.flotilla.broker.peer.transaction;

import com.google.protobuf.UnsafeByteOperations;
import io.flotilla.broker.internal.v1.AbortOpenTransactionRequest;
import io.flotilla.broker.internal.v1.AddTransactionPartitionsRequest;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.internal.v1.WriteMarkersRequest;
import io.flotilla.broker.internal.v1.WriteMarkersResponse;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.broker.peer.metadata.MetadataClient;
import io.flotilla.broker.transaction.Marker;
import io.flotilla.broker.transaction.TransactionPeers;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.store.CommandFormat;
import io.flotilla.metadata.transaction.TransactionCommand;
import io.flotilla.metadata.transaction.TransactionResult;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.rules.OpenTransaction;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Makes the calls of transactions to other brokers, where a {@link TransactionService} serves them. */
public final class RemoteTransactions implements TransactionPeers {
    /** Longer than the called broker waits for a partition or for a previous transaction. */
    private static final Duration DEADLINE = Duration.ofSeconds(3);

    private final PeerClient client;
    private final Supplier<MetadataImage> image;

    public RemoteTransactions(PeerClient client, Supplier<MetadataImage> image) {
        this.client = client;
        this.image = image;
    }

    @Override
    public CompletableFuture<List<TransactionResult>> addPartitions(
            int brokerId, List<TransactionCommand.AddPartitions> commands) {
        AddTransactionPartitionsRequest request = AddTransactionPartitionsRequest.newBuilder()
                .setClusterId(image.get().clusterId())
                .setCommand(UnsafeByteOperations.unsafeWrap(
                        CommandFormat.encode(new MetadataCommand.ChangeTransactions(List.copyOf(commands), 0))))
                .build();
        return client.call(
                        brokerId,
                        image.get(),
                        DEADLINE,
                        InternalServiceGrpc.getAddTransactionPartitionsMethod(),
                        request)
                .thenApply(response -> MetadataClient.outcome(brokerId, response.getOutcome())
                        .resultAs(Result.TransactionsChanged.class)
                        .results());
    }

    @Override
    public CompletableFuture<List<Boolean>> writeMarkers(int brokerId, List<Marker> markers) {
        WriteMarkersRequest.Builder request =
                WriteMarkersRequest.newBuilder().setClusterId(image.get().clusterId());
        markers.forEach(marker -> request.addMarkers(TransactionMessages.messageOf(marker)));
        return client.call(
                        brokerId, image.get(), DEADLINE, InternalServiceGrpc.getWriteMarkersMethod(), request.build())
                .thenApply(WriteMarkersResponse::getWrittenList);
    }

    @Override
    public CompletableFuture<Void> abortOpen(int brokerId, PartitionId partition, OpenTransaction open) {
        AbortOpenTransactionRequest request = AbortOpenTransactionRequest.newBuilder()
                .setClusterId(image.get().clusterId())
                .setTransaction(TransactionMessages.messageOf(partition, open))
                .build();
        return client.call(
                        brokerId, image.get(), DEADLINE, InternalServiceGrpc.getAbortOpenTransactionMethod(), request)
                .thenAccept(aborted -> {});
    }
}
