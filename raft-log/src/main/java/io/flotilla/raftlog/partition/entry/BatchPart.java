package io.flotilla.raftlog.partition.entry;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * This Raft entry carries a part of a batch that is too large for one entry. Its body is the batch's checksum and the position (int32
 * each), the bytes, and a CRC-32C of all that. The part that completes the batch is answered as an append is, any other with no verdict.
 *
 * @param batchCrc as the batch's header has it, so that parts of two batches are never joined
 * @param position of the bytes in the batch
 */
public record BatchPart(long proposedAtMillis, int batchCrc, int position, ByteBuffer bytes) implements PartitionEntry {
    ByteBuffer fields() {
        return ByteBuffer.allocate(2 * Integer.BYTES + bytes.remaining())
                .putInt(batchCrc)
                .putInt(position)
                .put(bytes.duplicate())
                .flip();
    }

    static BatchPart decode(EntryHeader header, ByteBuffer fields) {
        return new BatchPart(header.proposedAtMillis(), fields.getInt(), fields.getInt(), fields.slice());
    }

    @Override
    public <R> R match(Cases<R> cases) throws IOException {
        return cases.batchPart(this);
    }
}
