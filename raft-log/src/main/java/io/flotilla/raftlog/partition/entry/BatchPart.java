package io.flotilla.raftlog.partition.entry;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.rules.BatchInfo;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The Raft entry that carries a part of a batch too large for one entry. Its body is the batch's checksum and the
 * position (int32 each), the bytes, and a CRC-32C of all that. The part that completes the batch has the result of an
 * append; the others have no outcome. In version 3 the highest bit of the position is set if an unknown producer may begin
 * with the batch at any sequence number. In version 4 the batch has the end offset that it expects in place of its base offset.
 *
 * @param batchCrc the CRC in the batch's header, so that parts of two batches are never joined
 * @param position the position of the bytes in the batch
 * @param keepsTimestamps as in {@link AppendEntry}
 */
public record BatchPart(
        long proposedAtMillis,
        int batchCrc,
        int position,
        ByteBuffer bytes,
        boolean keepsTimestamps,
        boolean anySequence,
        boolean conditional)
        implements PartitionEntry {
    ByteBuffer fields() {
        return ByteBuffer.allocate(2 * Integer.BYTES + bytes.remaining())
                .putInt(batchCrc)
                .putInt(anySequence ? position | AppendEntry.ANY_SEQUENCE_BIT : position)
                .put(bytes.duplicate())
                .flip();
    }

    static BatchPart decode(EntryHeader header, ByteBuffer fields) {
        int batchCrc = fields.getInt();
        int position = fields.getInt();
        return new BatchPart(
                header.proposedAtMillis(),
                batchCrc,
                position & ~AppendEntry.ANY_SEQUENCE_BIT,
                fields.slice(),
                header.version() >= EntryHeader.ANY_SEQUENCE,
                (position & AppendEntry.ANY_SEQUENCE_BIT) != 0,
                header.version() >= EntryHeader.CONDITIONAL);
    }

    /** Returns the end offset that the batch expects which this part completes, or {@link BatchInfo#ANY_END}. */
    public long expectedEndOf(RecordBatch whole) {
        return conditional ? whole.baseOffset() : BatchInfo.ANY_END;
    }

    @Override
    public <R> R match(Cases<R> cases) throws IOException {
        return cases.batchPart(this);
    }
}
