package io.flotilla.raftlog.partition.entry;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The Raft entry that carries a part of a batch too large for one entry. Its body is the batch's checksum and the
 * position (int32 each), the bytes, and a CRC-32C of all that. The part that completes the batch has the result of an
 * append; the others have no outcome.
 *
 * @param batchCrc the CRC in the batch's header, so that parts of two batches are never joined
 * @param position the position of the bytes in the batch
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
