package io.flotilla.raftlog.partition.entry;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The Raft entry that rolls a partition's active segment before it is full. Its body is the base offset (int64) and its
 * CRC-32C.
 *
 * @param baseOffset identifies the segment; the entry has no effect if that segment has already rolled
 */
public record RollSegment(long proposedAtMillis, long baseOffset) implements PartitionEntry {
    ByteBuffer fields() {
        return ByteBuffer.allocate(Long.BYTES).putLong(0, baseOffset);
    }

    static RollSegment decode(EntryHeader header, ByteBuffer fields) {
        return new RollSegment(header.proposedAtMillis(), fields.getLong());
    }

    @Override
    public <R> R match(Cases<R> cases) throws IOException {
        return cases.rollSegment(this);
    }
}
