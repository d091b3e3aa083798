package io.flotilla.raftlog.partition;

import io.flotilla.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * This Raft entry carries a part of a batch that is too large for one entry. Its body is the batch's checksum and the position (int32
 * each), the bytes, and a CRC-32C of all that. The part that completes the batch is answered as an append is, any other with no bytes.
 *
 * @param batchCrc as the batch's header has it, so that parts of two batches are never joined
 * @param position of the bytes in the batch
 */
record BatchPart(PartitionId partition, long proposedAtMillis, int batchCrc, int position, ByteBuffer bytes)
        implements PartitionEntry {
    /** An entry takes so many bytes besides those of the batch. */
    static final int OVERHEAD_BYTES = EntryHeader.BYTES + 3 * Integer.BYTES;

    /** Cuts out the part that begins at a position. */
    static BatchPart of(PartitionId partition, long proposedAtMillis, RecordBatch batch, int position, int bytesMax) {
        return new BatchPart(
                partition,
                proposedAtMillis,
                batch.crc(),
                position,
                batch.buffer().slice(position, Math.min(bytesMax, batch.sizeInBytes() - position)));
    }

    ByteBuffer encode() {
        return EntryHeader.sealed(
                EntryHeader.Kind.BATCH_PART,
                partition,
                proposedAtMillis,
                ByteBuffer.allocate(2 * Integer.BYTES + bytes.remaining())
                        .putInt(batchCrc)
                        .putInt(position)
                        .put(bytes.duplicate())
                        .flip());
    }

    static BatchPart decode(EntryHeader header, ByteBuffer fields) {
        return new BatchPart(
                header.partition(), header.proposedAtMillis(), fields.getInt(), fields.getInt(), fields.slice());
    }

    @Override
    public <R> R match(Cases<R> cases) throws IOException {
        return cases.batchPart(this);
    }
}
