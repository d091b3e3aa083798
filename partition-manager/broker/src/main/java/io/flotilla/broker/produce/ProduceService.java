package io.flotilla.broker.produce;

import io.flotilla.broker.replica.PartitionName;
import io.flotilla.broker.replica.ReplicaLookup;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.AppendChain;
import io.flotilla.raftlog.partition.AppendResult;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.ValidBatch;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Appends to the partitions that this broker leads. A batch is validated here, once, and is opaque afterward.
 *
 * <p>Threading: every method may be called by any thread; validation runs on the caller and takes time in proportion to the
 * batch.
 */
public final class ProduceService {
    private final ReplicaLookup replicas;
    private final Supplier<Optional<Refused>> refusal;

    /** @param refusal returns why this broker refuses appends at the moment, if it does */
    public ProduceService(ReplicaLookup replicas, Supplier<Optional<Refused>> refusal) {
        this.replicas = replicas;
        this.refusal = refusal;
    }

    /**
     * Returns the replica to append to, which also has the limits.
     *
     * @throws LogException as {@link ReplicaLookup#leading}
     */
    public Partition leading(PartitionName name) {
        return replicas.leading(name);
    }

    /**
     * Appends one batch of a client. Batches that one thread appends to one partition keep their order. Every failure is reported
     * through the future.
     *
     * @param leading what {@link #leading} has found for this batch
     * @param batch   must not change until the future completes
     * @param chain   of the sender's earlier batches; the caller reports this batch's failure to it
     */
    public CompletableFuture<AppendResult> append(
            PartitionName name, Partition leading, ByteBuffer batch, AppendChain chain) {
        try {
            Optional<Refused> refused = refusal.get().or(chain::refusal);
            if (refused.isPresent()) {
                return CompletableFuture.failedFuture(refused.get());
            }
            int bytesMax = leading.settings().batchBytesMax();
            return leading.append(ValidBatch.check(batch, bytesMax, replicas.isCompacted(name))
                    .in(chain));
        } catch (RuntimeException failure) { // the caller relies on the future, also for bugs
            return CompletableFuture.failedFuture(failure);
        }
    }
}
