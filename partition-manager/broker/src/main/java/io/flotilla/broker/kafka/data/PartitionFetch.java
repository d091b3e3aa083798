package io.flotilla.broker.kafka.data;

import io.flotilla.broker.fetch.FetchService;
import io.flotilla.broker.kafka.codec.SpanRecords;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.raftlog.partition.LocatedBatches;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.Partition.Listening;
import io.flotilla.raftlog.segment.LogSlice;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchPartition;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.PartitionData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one fetch on one partition. Each attempt continues where the last one stopped, so a fetch that waits for many
 * bytes does not locate the first ones again for every new record.
 *
 * <p>Threading: for one thread at a time.
 */
final class PartitionFetch implements AutoCloseable {
    private static final int UNKNOWN = -1;

    private final FetchService service;
    private final PartitionName name;
    private final int partitionBytesMax;
    private final int leaderEpoch;
    private final ByteBudget budget;
    private final List<LogSlice> found = new ArrayList<>();
    private long next;
    private int bytes;
    private int bytesInMemory;
    private long highWatermark = UNKNOWN;
    private long logStartOffset = UNKNOWN;
    private Errors error = Errors.NONE;
    private @Nullable LogException refusal;

    /** @param budget limits the bytes in memory that clients have not read yet */
    PartitionFetch(FetchService service, PartitionName name, FetchPartition asked, ByteBudget budget) {
        this.service = service;
        this.budget = budget;
        this.name = name;
        this.partitionBytesMax = Math.max(1, asked.partitionMaxBytes());
        this.leaderEpoch = asked.currentLeaderEpoch();
        this.next = asked.fetchOffset();
    }

    /**
     * Locates the available records.
     *
     * @param bytesMax soft limit; 0 or less only updates the partition's offsets
     * @return bytes found by this call
     */
    int findMore(int bytesMax) {
        if (error != Errors.NONE) {
            return 0;
        }
        try {
            Partition leading = service.leading(name);
            Optional<Errors> mismatch = LeaderEpochCheck.mismatch(leading, leaderEpoch);
            if (mismatch.isPresent()) {
                fail(mismatch.get());
                return 0;
            }
            highWatermark = leading.highWatermark();
            logStartOffset = leading.logStartOffset();
            int remaining = Math.min(bytesMax, partitionBytesMax - bytes);
            // Even a read of no bytes would return a whole batch.
            return remaining > 0 || next < logStartOffset || next > highWatermark ? take(Math.max(1, remaining)) : 0;
        } catch (LogException refused) {
            refusal = refused;
            fail(DataErrors.ofRead(refused));
            return 0;
        }
    }

    private int take(int remaining) {
        LocatedBatches more = service.locateNow(name, next, remaining);
        LogSlice span = more.span();
        found.add(span);
        int copied = span.bytes().map(ByteBuffer::remaining).orElse(0);
        budget.take(copied);
        bytesInMemory += copied;
        bytes += span.sizeInBytes();
        highWatermark = more.highWatermark();
        logStartOffset = more.logStartOffset();
        next = span.nextOffset();
        return span.sizeInBytes();
    }

    /** Records that were already found are returned without an error. The next fetch meets the same failure. */
    private void fail(Errors found) {
        if (bytes == 0) {
            error = found;
        }
    }

    /** Registers a callback for new records or a leader change. Returns empty if leadership is already lost. */
    Stream<Listening> listen(Runnable changed) {
        try {
            return Stream.of(service.leading(name).listen(changed));
        } catch (LogException refused) { // the next attempt gets the same error
            return Stream.empty();
        }
    }

    boolean hasFailed() {
        return error != Errors.NONE;
    }

    /** Confirms the partition's error, if it has one. The response must wait for this. */
    CompletableFuture<Void> confirm() {
        LogException refused = refusal;
        return refused == null || !hasFailed()
                ? CompletableFuture.completedFuture(null)
                : service.confirmed(name, refused).thenAccept(sure -> {
                    refusal = sure;
                    error = DataErrors.ofRead(sure);
                });
    }

    /** Returns the error that names the leader, if the fetch failed because this broker does not lead. */
    Optional<NotLeader> notLeader() {
        return hasFailed() && refusal instanceof NotLeader other ? Optional.of(other) : Optional.empty();
    }

    PartitionName name() {
        return name;
    }

    PartitionData toResponse() {
        return new PartitionData()
                .setPartitionIndex(name.partition())
                .setErrorCode(error.code())
                .setHighWatermark(highWatermark)
                .setLastStableOffset(highWatermark)
                .setLogStartOffset(logStartOffset)
                .setAbortedTransactions(List.of())
                .setRecords(new SpanRecords(List.copyOf(found)));
    }

    /** Releases the records once the response is sent or discarded. May be called twice. */
    @Override
    public void close() {
        found.forEach(LogSlice::close);
        budget.release(bytesInMemory);
        bytesInMemory = 0;
    }
}
