package io.flotilla.raftlog.partition.entry;

import io.flotilla.raftlog.archive.ArchivedLog;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The Raft entry that lets the replicas delete archived segments; see {@link ArchivedLog#withLocalStart}. Its body is the offset
 * and the timestamp (int64 each) and their CRC-32C.
 */
public record AdvanceLocalStart(long proposedAtMillis, long offset, long maxTimestamp) implements PartitionEntry {
    ByteBuffer fields() {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(0, offset).putLong(Long.BYTES, maxTimestamp);
    }

    static AdvanceLocalStart decode(EntryHeader header, ByteBuffer fields) {
        return new AdvanceLocalStart(header.proposedAtMillis(), fields.getLong(), fields.getLong());
    }

    @Override
    public <R> R match(Cases<R> cases) throws IOException {
        return cases.advanceLocalStart(this);
    }
}
