package io.flotilla.raftlog.partition.entry;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * This Raft entry ends a partition's last segment before it is full. Its body is the base offset (int64) and a CRC-32C of that.
 *
 * @param baseOffset of the segment; nothing happens if that has ended already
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
