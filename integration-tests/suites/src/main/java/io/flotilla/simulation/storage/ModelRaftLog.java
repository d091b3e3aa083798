package io.flotilla.simulation.storage;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.LogPosition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The committed entries of a replica's Raft group, each with the state that the replica must have after applying it.
 */
final class ModelRaftLog {
    private final PartitionId partition;
    private final ReferenceLog reference;
    private final ReferenceLog.State empty;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<Long, Object> results = new HashMap<>();

    ModelRaftLog(PartitionId partition, int segmentBytesMax) {
        this.partition = partition;
        this.reference = new ReferenceLog(segmentBytesMax);
        this.empty = reference.state();
    }

    /**
     * A committed entry.
     *
     * @param data null for an entry that belongs to Raft itself
     * @param after the expected state after the entry
     */
    record Entry(LogPosition position, @Nullable ByteBuffer data, ReferenceLog.State after) {}

    /** Index of the last entry, -1 if there is none. */
    long lastIndex() {
        return entries.size() - 1L;
    }

    Entry entry(long index) {
        return entries.get((int) index);
    }

    Entry commit(long term, long millis, List<ByteBuffer> batches) {
        for (ByteBuffer batch : batches) {
            reference.apply(RecordBatch.at(batch, 0), Math.toIntExact(term), millis);
        }
        return add(term, partition.entries().append(Feature.PRODUCER_EXPIRY.level(), millis, batches));
    }

    /** Commits an entry that drops the records before an offset. */
    Entry commitLogStart(long term, long millis, long offset) {
        reference.advanceStart(offset, millis);
        return add(term, partition.entries().advanceLogStart(millis, offset));
    }

    /** Commits an entry that belongs to Raft itself. */
    Entry commit(long term) {
        return add(term, null);
    }

    private Entry add(long term, @Nullable ByteBuffer data) {
        Entry entry = new Entry(
                new LogPosition(term, entries.size()),
                data == null ? null : data.asReadOnlyBuffer(),
                reference.state());
        entries.add(entry);
        return entry;
    }

    /** Returns the expected state after the entry at {@code index}, or the initial state for -1. */
    ReferenceLog.State stateAt(long index) {
        return index < 0 ? empty : entry(index).after();
    }

    LogPosition positionAt(long index) {
        return index < 0 ? LogPosition.NONE : entry(index).position();
    }

    ReferenceLog reference() {
        return reference;
    }

    /** @throws Violation if applying the entry had a different result before */
    void checkResult(long index, Object result) {
        Object before = results.putIfAbsent(index, result);
        if (before != null && !before.equals(result)) {
            throw new Violation("entry " + index + " had a different result when it was applied again");
        }
    }
}
