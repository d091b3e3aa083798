package io.flotilla.broker.transaction;

import io.flotilla.metadata.transaction.TransactionCommand;
import io.flotilla.metadata.transaction.TransactionResult;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.rules.OpenTransaction;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The calls that transactions make to other brokers. Each fails with a retriable error if the broker does not respond. */
public interface TransactionPeers {
    /** Calls {@link TransactionCoordinator#addPartitions} for each command. */
    CompletableFuture<List<TransactionResult>> addPartitions(
            int brokerId, List<TransactionCommand.AddPartitions> commands);

    /** Calls {@link MarkerWriter#write}. */
    CompletableFuture<List<Boolean>> writeMarkers(int brokerId, List<Marker> markers);

    /** Calls {@link TransactionCoordinator#abortOpen}. */
    CompletableFuture<Void> abortOpen(int brokerId, PartitionId partition, OpenTransaction open);
}
