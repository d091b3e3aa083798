package io.flotilla.raftlog.partition.entry;

import java.nio.ByteBuffer;

/**
 * The Raft entry that changes the size at which a partition's segments roll, from the next batch on. Its body is the size
 * (int32) and its CRC-32C.
 */
public record ChangeSegmentSize(long proposedAtMillis, int segmentBytesMax) implements PartitionEntry {
    ByteBuffer fields() {
        return ByteBuffer.allocate(Integer.BYTES).putInt(0, segmentBytesMax);
    }

    static ChangeSegmentSize decode(EntryHeader header, ByteBuffer fields) {
        return new ChangeSegmentSize(header.proposedAtMillis(), fields.getInt());
    }

    @Override
    public <R> R match(Cases<R> cases) {
        return cases.resizeSegments(this);
    }
}
