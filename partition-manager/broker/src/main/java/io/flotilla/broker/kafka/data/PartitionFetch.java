package io.flotilla.broker.kafka.data;

import io.flotilla.broker.fetch.FetchService;
import io.flotilla.broker.kafka.codec.SpanRecords;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.protocol.error.OffsetOutOfRange;
import io.flotilla.raftlog.partition.LocatedBatches;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.Partition.Listening;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.segment.LogSlice;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchPartition;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.AbortedTransaction;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.PartitionData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import io.flotilla.thirdparty.kafka.common.record.internal.MemoryRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one fetch on one partition. Each attempt continues where the last one stopped, so a fetch that waits for many
 * bytes does not locate the first ones again for every new record. All its records are from one version of the log.
 *
 * <p>Threading: for one thread at a time.
 */
final class PartitionFetch implements AutoCloseable {
    private static final int UNKNOWN = -1;

    private final FetchService service;
    private final ReplicaSelector selector;
    private final FetchingConsumer consumer;
    private final PartitionName name;
    private final int partitionBytesMax;
    private final int leaderEpoch;
    private final ByteBudget budget;
    private final List<LogSlice> found = new ArrayList<>();
    private final Set<AbortedTransaction> aborted = new LinkedHashSet<>();
    private long next;
    private int bytes;
    private int bytesInMemory;
    private long highWatermark = UNKNOWN;
    private long lastStableOffset = UNKNOWN;
    private long logStartOffset = UNKNOWN;
    private int preferredReplica = UNKNOWN;

    /** Whether the last attempt left committed records behind, because of a limit or the end of a segment. */
    private boolean hasMore;

    /** Whether this replica is a follower that has not reached the offset. It may during the wait. */
    private boolean isBehind;

    /** The version of the log that {@link #found} is from. */
    private long logVersion;
    /** Whether the log has another version now, so that only the next fetch can continue. */
    private boolean isLogReplaced;

    private Errors error = Errors.NONE;
    private @Nullable LogException refusal;

    /** @param budget limits the bytes in memory that clients have not read yet */
    PartitionFetch(
            FetchService service,
            ReplicaSelector selector,
            FetchingConsumer consumer,
            PartitionName name,
            FetchPartition asked,
            ByteBudget budget) {
        this.service = service;
        this.selector = selector;
        this.consumer = consumer;
        this.budget = budget;
        this.name = name;
        this.partitionBytesMax = Math.max(1, asked.partitionMaxBytes());
        this.leaderEpoch = asked.currentLeaderEpoch();
        this.next = asked.fetchOffset();
    }

    /**
     * Locates the available records.
     *
     * @param bytesMax 0 or less only updates the partition's offsets
     * @param atLeastOneBatch whether the first batch may exceed this limit and the partition's
     * @return bytes found by this call
     */
    int findMore(int bytesMax, boolean atLeastOneBatch) {
        if (endsWait()) {
            return 0;
        }
        try {
            Partition replica = service.leadingOrFollowing(name);
            Optional<Errors> mismatch = LeaderEpochCheck.mismatch(replica, leaderEpoch);
            if (mismatch.isPresent()) {
                refusal = mismatch.get() == Errors.FENCED_LEADER_EPOCH ? leaderKnownTo(replica) : null;
                fail(mismatch.get());
                return 0;
            }
            if (replica.leadership().isLeader()) {
                return findIn(replica, true, bytesMax, atLeastOneBatch);
            }
            return selector.servesAsFollower(name, consumer)
                    ? findIn(replica, false, bytesMax, atLeastOneBatch)
                    : findIn(service.leading(name), true, bytesMax, atLeastOneBatch);
        } catch (LogException refused) {
            refusal = refused;
            fail(DataErrors.ofRead(refused));
            return 0;
        }
    }

    private int findIn(Partition replica, boolean leads, int bytesMax, boolean atLeastOneBatch) {
        boolean isFirstAttempt = highWatermark == UNKNOWN;
        lastStableOffset = replica.lastStableOffset();
        long end = replica.highWatermark();
        highWatermark = end;
        logStartOffset = replica.logStartOffset();
        // Only the leader can know that an offset is past the end. Some consumers would reset it on a follower's word.
        isBehind = !leads && bytes == 0 && next > end;
        if (isBehind) {
            return 0;
        }
        boolean inRange = next >= logStartOffset && next <= end;
        if (leads && inRange && isFirstAttempt) {
            preferredReplica =
                    selector.preferredFollower(name, replica, consumer).orElse(UNKNOWN);
            if (preferredReplica != UNKNOWN) {
                return 0;
            }
        }
        int remaining = Math.min(bytesMax, partitionBytesMax - bytes);
        int taken = remaining > 0 || !inRange // the read reports an offset that is out of range
                ? take(service.locateNow(
                        replica, next, Math.max(1, remaining), atLeastOneBatch && remaining > 0, consumer.isolation()))
                : 0;
        boolean isLoading = taken == 0 && remaining > 0 && replica.archived().isRemote(next);
        hasMore = !isLoading && next < (consumer.readCommitted() ? lastStableOffset : end);
        return taken;
    }

    private int take(LocatedBatches more) {
        LogSlice located = more.span();
        isLogReplaced = !found.isEmpty() && more.logVersion() != logVersion;
        if (isLogReplaced) {
            located.close();
            return 0;
        }
        logVersion = more.logVersion();
        highWatermark = more.highWatermark();
        lastStableOffset = more.lastStableOffset();
        logStartOffset = more.logStartOffset();
        next = located.nextOffset();
        LogSlice span = EmptyBatches.removeFrom(located, consumer.skipsMarkers());
        if (span.sizeInBytes() == 0) {
            span.close();
            return 0;
        }
        found.add(span);
        more.aborted()
                .forEach(each -> aborted.add(new AbortedTransaction()
                        .setProducerId(each.producerId())
                        .setFirstOffset(each.firstOffset())));
        int copied = span.bytes().map(ByteBuffer::remaining).orElse(0);
        budget.take(copied);
        bytesInMemory += copied;
        bytes += span.sizeInBytes();
        return span.sizeInBytes();
    }

    private NotLeader leaderKnownTo(Partition replica) {
        Leadership known = replica.leadership();
        return new NotLeader(
                "the leader epoch of " + name + " is " + known.term() + ", not " + leaderEpoch,
                Math.toIntExact(known.term()),
                known.leader().map(PeerId::nodeId));
    }

    /** Records that were already found are returned without an error. The next fetch meets the same failure. */
    private void fail(Errors found) {
        if (bytes == 0) {
            error = found;
        }
    }

    /** Registers a callback for new records or a leader change, unless the replica no longer serves. */
    Listening listen(Runnable changed) {
        try {
            return service.leadingOrFollowing(name).listen(changed);
        } catch (LogException refused) { // the next attempt gets the same error
            return () -> {};
        }
    }

    boolean hasMore() {
        return hasMore;
    }

    /** Returns whether the consumer must be told something at once. */
    boolean endsWait() {
        return hasFailed() || preferredReplica != UNKNOWN || isLogReplaced;
    }

    private boolean hasFailed() {
        return error != Errors.NONE;
    }

    /** Returns the bytes that count toward the request's minimum. Waiting adds nothing to a partition that is full. */
    int bytesAvailable() {
        return hasMore ? Math.max(bytes, partitionBytesMax) : bytes;
    }

    /** Confirms the partition's error, if it has one. The response must wait for this. */
    CompletableFuture<Void> confirm() {
        LogException refused = refusal;
        return refused == null || error != Errors.OFFSET_OUT_OF_RANGE
                ? CompletableFuture.completedFuture(null)
                : service.confirmed(name, refused).thenAccept(sure -> {
                    refusal = sure;
                    error = DataErrors.ofRead(sure);
                });
    }

    /** Returns the error that names the leader, if the fetch failed because this broker does not lead or the epoch is old. */
    Optional<NotLeader> notLeader() {
        return hasFailed() && refusal instanceof NotLeader other ? Optional.of(other) : Optional.empty();
    }

    PartitionName name() {
        return name;
    }

    /** Returns the response for a partition that was not read. Like Kafka's, it has no offsets. */
    static PartitionData errorResponse(int partition, Errors error) {
        return new PartitionData()
                .setPartitionIndex(partition)
                .setErrorCode(error.code())
                .setHighWatermark(UNKNOWN)
                .setRecords(MemoryRecords.EMPTY);
    }

    PartitionData toResponse() {
        // With the range, @platformatic/kafka resets its offset at once. Otherwise it asks for the range after
        // each failed fetch, and a late response sets it back over records that it has delivered.
        if (error == Errors.OFFSET_OUT_OF_RANGE && refusal instanceof OffsetOutOfRange outside) {
            return errorResponse(name.partition(), error)
                    .setLogStartOffset(outside.logStartOffset())
                    .setHighWatermark(outside.highWatermark())
                    .setAbortedTransactions(null);
        }
        if (hasFailed() || isBehind) {
            return errorResponse(name.partition(), hasFailed() ? error : Errors.OFFSET_NOT_AVAILABLE)
                    .setAbortedTransactions(null);
        }
        return new PartitionData()
                .setPartitionIndex(name.partition())
                .setHighWatermark(highWatermark)
                .setLastStableOffset(lastStableOffset)
                .setLogStartOffset(logStartOffset)
                .setAbortedTransactions(
                        consumer.readCommitted() && preferredReplica == UNKNOWN ? List.copyOf(aborted) : null)
                .setPreferredReadReplica(preferredReplica)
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
