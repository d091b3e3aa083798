package io.flotilla.raftlog.partition;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * This Raft entry orders a {@link io.flotilla.raftlog.compaction.Compaction}, which each replica carries out in its own time. Its
 * body is the two offsets (int64 each) and a CRC-32C of them. A release that packs records otherwise needs another kind of entry.
 */
record Compact(PartitionId partition, long proposedAtMillis, long upTo, long tombstonesUpTo) implements PartitionEntry {
    ByteBuffer encode() {
        return EntryHeader.sealed(
                EntryHeader.Kind.COMPACT,
                partition,
                proposedAtMillis,
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(upTo)
                        .putLong(tombstonesUpTo)
                        .flip());
    }

    static Compact decode(EntryHeader header, ByteBuffer fields) {
        return new Compact(header.partition(), header.proposedAtMillis(), fields.getLong(), fields.getLong());
    }

    @Override
    public <R> R match(Cases<R> cases) throws IOException {
        return cases.compact(this);
    }
}
