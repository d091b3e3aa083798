package io.flotilla.broker.transaction;

import io.flotilla.broker.concurrent.Batcher;
import io.flotilla.broker.produce.TransactionVerifier;
import io.flotilla.metadata.transaction.TransactionCommand;
import io.flotilla.metadata.transaction.TransactionResult;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.rules.OpenTransaction;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Takes the requests of a partition's leader to the transaction coordinator, on this broker or another. Threading: thread-safe. */
public final class TransactionRouter implements TransactionVerifier.Coordinator {
    private final int self;
    private final Supplier<Optional<Integer>> leader;
    private final TransactionCoordinator local;
    private final TransactionPeers peers;
    private final Batcher<TransactionCommand.AddPartitions, TransactionResult> remote;

    /** @param leader returns the broker that leads the metadata group, if it is known */
    public TransactionRouter(
            int self,
            Supplier<Optional<Integer>> leader,
            TransactionCoordinator local,
            TransactionPeers peers,
            Executor executor) {
        this.self = self;
        this.leader = leader;
        this.local = local;
        this.peers = peers;
        this.remote = new Batcher<>(
                commands -> leader.get()
                        .map(id -> peers.addPartitions(id, commands))
                        .orElseGet(TransactionRouter::noCoordinator),
                TransactionCoordinator::bytesOf,
                executor);
    }

    /** Returns this broker's coordinator, which may not be the active one. */
    public TransactionCoordinator local() {
        return local;
    }

    @Override
    public CompletableFuture<TransactionResult> addPartitions(TransactionCommand.AddPartitions command) {
        return local.isCoordinator() ? local.addPartitions(command) : remote.submit(command);
    }

    /** As {@link TransactionCoordinator#abortOpen}. */
    public CompletableFuture<Void> abortOpen(PartitionId partition, OpenTransaction open) {
        return leader.get()
                .map(id -> id == self ? local.abortOpen(partition, open) : peers.abortOpen(id, partition, open))
                .orElseGet(TransactionRouter::noCoordinator);
    }

    private static <T> CompletableFuture<T> noCoordinator() {
        return CompletableFuture.failedFuture(
                new Refused(ErrorCode.NO_QUORUM, "the metadata has no leader at the moment; retry"));
    }
}
