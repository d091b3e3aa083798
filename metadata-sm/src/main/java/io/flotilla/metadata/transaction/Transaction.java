package io.flotilla.metadata.transaction;

import io.flotilla.metadata.group.CommittedOffset;
import io.flotilla.metadata.group.EncodedSize;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.Map;
import java.util.Set;
import lombok.AccessLevel;
import lombok.With;

/**
 * A transactional id and its latest transaction. Times are the cluster's, in milliseconds since the epoch.
 *
 * @param producer the only incarnation that may use the id
 * @param previous the incarnation that became {@code producer}, and may not know it yet; none if another process took over
 * @param number of the latest transaction, from 1
 * @param marker what the markers of a prepared transaction carry; otherwise none
 * @param partitions those that need a marker
 * @param offsets the offsets that count if it commits, by the groups that are part of it
 * @param startMillis when the latest transaction began; 0 in the state EMPTY
 * @param usedMillis when the id last changed
 */
@With(AccessLevel.PACKAGE)
public record Transaction(
        String id,
        ProducerEpoch producer,
        ProducerEpoch previous,
        int timeoutMillis,
        TransactionState state,
        long number,
        ProducerEpoch marker,
        Set<PartitionId> partitions,
        Map<String, Map<PartitionId, CommittedOffset>> offsets,
        long startMillis,
        long usedMillis) {
    private static final int FIXED_BYTES = 72;
    private static final int PARTITION_BYTES = 32;
    private static final int OFFSET_BYTES = 72;

    public Transaction {
        partitions = Set.copyOf(partitions);
        offsets = Map.copyOf(offsets);
    }

    /** Returns whether it is open for longer than its producer has allowed. */
    public boolean hasTimedOut(long nowMillis) {
        return state == TransactionState.ONGOING && nowMillis - startMillis > timeoutMillis;
    }

    /** Returns whether the id has had no transaction and no new producer for longer than this. */
    public boolean isIdleFor(long idleMillis, long nowMillis) {
        return !state.isActive() && nowMillis - usedMillis > idleMillis;
    }

    int offsetCount() {
        return offsets.values().stream().mapToInt(Map::size).sum();
    }

    /** Returns an upper bound of its size in a snapshot, unless its numbers are extreme. */
    long bytes() {
        long bytes = FIXED_BYTES + EncodedSize.utf8Length(id) + (long) PARTITION_BYTES * partitions.size();
        for (Map.Entry<String, Map<PartitionId, CommittedOffset>> group : offsets.entrySet()) {
            bytes += PARTITION_BYTES + EncodedSize.utf8Length(group.getKey());
            for (CommittedOffset offset : group.getValue().values()) {
                bytes += OFFSET_BYTES + EncodedSize.utf8Length(offset.metadata());
            }
        }
        return bytes;
    }
}
