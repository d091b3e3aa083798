package io.flotilla.raftlog.partition.entry;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The Raft entry that starts a {@link io.flotilla.raftlog.compaction.Compaction}, which each replica runs
 * asynchronously. Its body is the two offsets (int64 each) and their CRC-32C. A release that packs records differently
 * needs another kind of entry.
 */
public record Compact(long proposedAtMillis, long upTo, long tombstonesUpTo) implements PartitionEntry {
    ByteBuffer fields() {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(0, upTo).putLong(Long.BYTES, tombstonesUpTo);
    }

    static Compact decode(EntryHeader header, ByteBuffer fields) {
        return new Compact(header.proposedAtMillis(), fields.getLong(), fields.getLong());
    }

    @Override
    public <R> R match(Cases<R> cases) throws IOException {
        return cases.compact(this);
    }
}
