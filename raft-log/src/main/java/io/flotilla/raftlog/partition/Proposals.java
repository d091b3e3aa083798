package io.flotilla.raftlog.partition;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.OffsetOutOfRange;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.partition.entry.AdvanceLogStart;
import io.flotilla.raftlog.partition.entry.EntryFormat;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * What callers want in a partition's log, turned into entries for the replica that leads: batches, which are gathered by
 * the {@link Coalescer}, and another start of the log.
 *
 * <p>Threading: safe for all threads.
 */
final class Proposals {
    private final PartitionId partition;
    private final SteadyClock clock;
    private final IntSupplier featureLevel;
    private final Supplier<Optional<LogException>> refusal;
    private final Function<ByteBuffer, CompletableFuture<ByteBuffer>> proposer;
    private final Coalescer coalescer;
    private final int partBytesMax;

    /**
     * @param featureLevel the cluster's: entries hold nothing that it does not allow
     * @param refusal  tells why the replica takes no proposals now, if so
     * @param proposer proposes one entry; fails through the future only
     */
    Proposals(
            PartitionId partition,
            StorageSettings storage,
            SteadyClock clock,
            IntSupplier featureLevel,
            Supplier<Optional<LogException>> refusal,
            Function<ByteBuffer, CompletableFuture<ByteBuffer>> proposer) {
        this.partition = partition;
        this.clock = clock;
        this.featureLevel = featureLevel;
        this.refusal = refusal;
        this.proposer = proposer;
        this.partBytesMax = storage.entryBytesMax() - EntryFormat.PART_OVERHEAD_BYTES;
        this.coalescer = new Coalescer(partition, storage, this::propose);
    }

    /** As {@link Partition#append}, for batches up to so many bytes. */
    CompletableFuture<AppendResult> append(ByteBuffer batch, int batchBytesMax) {
        Optional<LogException> refused = refusal.get().or(() -> refusalOf(batch, batchBytesMax));
        return refused.isPresent() ? CompletableFuture.failedFuture(refused.get()) : coalescer.append(batch);
    }

    private static Optional<LogException> refusalOf(ByteBuffer batch, int batchBytesMax) {
        if (batch.remaining() > batchBytesMax) {
            return Optional.of(new Refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    "batch of " + batch.remaining() + " bytes is larger than max.message.bytes " + batchBytesMax,
                    Map.of("batch_bytes", Integer.toString(batch.remaining()))));
        }
        try {
            // The last place where a damaged batch can be refused: in the log it would stop every replica.
            RecordBatch whole = RecordBatch.at(batch, batch.position());
            whole.checkCrc();
            if (whole.sizeInBytes() != batch.remaining() || whole.lastOffsetDelta() < 0) {
                return Optional.of(new Refused(
                        ErrorCode.CORRUPT_BATCH,
                        batch.remaining() + " bytes are not one batch of " + whole.sizeInBytes() + " bytes"));
            }
            return Optional.empty();
        } catch (LogException refused) {
            return Optional.of(refused);
        }
    }

    private CompletableFuture<ByteBuffer> propose(List<ByteBuffer> batches) {
        if (coalescer.needsParts(batches.get(0))) {
            return proposeParts(RecordBatch.at(batches.get(0), 0), 0);
        }
        return proposer.apply(partition.entries().append(featureLevel.getAsInt(), clock.millis(), batches));
    }

    /** Proposes the parts from a position on, each when the one before is applied. */
    private CompletableFuture<ByteBuffer> proposeParts(RecordBatch batch, int position) {
        return proposer.apply(partition.entries().batchPart(clock.millis(), batch, position, partBytesMax))
                .thenCompose(answer -> {
                    if (position + partBytesMax < batch.sizeInBytes()) {
                        return proposeParts(batch, position + partBytesMax);
                    }
                    return answer.hasRemaining()
                            ? CompletableFuture.completedFuture(answer)
                            : CompletableFuture.failedFuture(
                                    new Refused(
                                            ErrorCode.LEADER_NOT_READY,
                                            "partition " + partition
                                                    + " had another leader between the parts of a large batch, which is not stored; send it again"));
                });
    }

    /** As {@link Partition#advanceLogStart}, of a log that holds what is in {@code applied}. */
    CompletableFuture<Long> advanceLogStart(long offset, AppliedLog applied) {
        Optional<LogException> refused = refusal.get();
        if (refused.isPresent()) {
            return CompletableFuture.failedFuture(refused.get());
        }
        long end = applied.highWatermark(); // never above what will have been applied before the entry
        if (offset < 0 || offset > end) {
            return CompletableFuture.failedFuture(new OffsetOutOfRange(offset, applied.startOffset(), end));
        }
        CompletableFuture<Long> result = new CompletableFuture<>();
        CompletableFuture<Void> unused = proposer.apply(partition.entries().advanceLogStart(clock.millis(), offset))
                .handle((answer, failure) -> {
                    if (answer != null) {
                        result.complete(AdvanceLogStart.logStartOffsetIn(answer));
                    } else {
                        result.completeExceptionally(Coalescer.asLogException(failure));
                    }
                    return null;
                });
        return result;
    }

    /** Bytes of batches that are not answered yet, with their overhead. */
    long pendingBytes() {
        return coalescer.pendingBytes();
    }

    /** Fails every batch that is not in flight. */
    void failWaiting(LogException cause) {
        coalescer.failWaiting(cause);
    }
}
