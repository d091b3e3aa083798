package io.flotilla.raftlog.partition.entry;

import io.flotilla.raftlog.archive.ArchivedLog;
import io.flotilla.raftlog.archive.ArchivedLogFormat;
import io.flotilla.raftlog.archive.ArchivedRange;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The Raft entry that records verified objects of the store; see {@link ArchivedLog#with}. Its body is the version (int64), the
 * ranges in {@link ArchivedLogFormat}, and their CRC-32C.
 */
public record AddArchived(long proposedAtMillis, long version, List<ArchivedRange> ranges) implements PartitionEntry {
    public AddArchived {
        ranges = List.copyOf(ranges);
    }

    ByteBuffer fields() {
        ByteBuffer list = ArchivedLogFormat.encode(ranges);
        return ByteBuffer.allocate(Long.BYTES + list.remaining())
                .putLong(version)
                .put(list)
                .flip();
    }

    static AddArchived decode(EntryHeader header, ByteBuffer fields) {
        return new AddArchived(header.proposedAtMillis(), fields.getLong(), ArchivedLogFormat.decodeRanges(fields));
    }

    @Override
    public <R> R match(Cases<R> cases) {
        return cases.addArchived(this);
    }
}
