package io.flotilla.raftlog.partition.state;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.entry.AppendEntry;
import io.flotilla.raftlog.segment.Extent;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;

/**
 * What the write-ahead log holds of a sideloaded {@link AppendEntry}: the place of its batches, and its other fields.
 *
 * <table>
 * <caption>Pointer, version 2 of the write-ahead log, which has its checksum; integers big-endian</caption>
 * <tr><th>Bytes</th><th>Field</th></tr>
 * <tr><td>8, 4, 4, 8, 8, 4</td><td>the components of the {@link Extent}</td></tr>
 * <tr><td>4</td><td>the size at which its segment rolls</td></tr>
 * <tr><td>1, 1, 8</td><td>whether the entry counts time, whether it keeps timestamps, and its time</td></tr>
 * <tr><td>the rest</td><td>the bits of the batches that may begin at any sequence number</td></tr>
 * </table>
 */
record EntryPointer(Extent extent, int segmentBytesMax, AppendEntry fields) {
    private static final int FIXED_BYTES = 36 + 4 + 10;

    ByteBuffer encode() {
        byte[] bits = fields.anySequence().toByteArray();
        return ByteBuffer.allocate(FIXED_BYTES + bits.length)
                .putLong(extent.segmentBase())
                .putInt(extent.position())
                .putInt(extent.bytes())
                .putLong(extent.baseOffset())
                .putLong(extent.endOffset())
                .putInt(extent.crc())
                .putInt(segmentBytesMax)
                .put((byte) (fields.countsTime() ? 1 : 0))
                .put((byte) (fields.keepsTimestamps() ? 1 : 0))
                .putLong(fields.proposedAtMillis())
                .put(bits)
                .flip();
    }

    static EntryPointer decode(ByteBuffer pointer) {
        ByteBuffer in = pointer.slice();
        return new EntryPointer(
                new Extent(in.getLong(), in.getInt(), in.getInt(), in.getLong(), in.getLong(), in.getInt()),
                in.getInt(),
                new AppendEntry(in.get() != 0, in.get() != 0, in.getLong(), List.of(), BitSet.valueOf(in)));
    }

    AppendEntry with(List<RecordBatch> batches) {
        return new AppendEntry(
                fields.countsTime(),
                fields.keepsTimestamps(),
                fields.proposedAtMillis(),
                batches,
                fields.anySequence());
    }
}
