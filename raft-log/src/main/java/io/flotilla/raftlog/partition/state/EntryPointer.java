package io.flotilla.raftlog.partition.state;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.entry.AppendEntry;
import io.flotilla.raftlog.segment.Extent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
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
 * <tr><td>1, 1, 8</td><td>whether the entry counts time, flags (1: it keeps timestamps, 2: it has transactions, 4: it has conditions), and its time</td></tr>
 *   <tr><td>4, 8 each</td><td>with flag 2: the number of batches, and the transaction of each</td></tr>
 * <tr><td>4, 8 each</td><td>with flag 4: the number of batches, and the end offset that each expects</td></tr>
 * <tr><td>the rest</td><td>the bits of the batches that may begin at any sequence number</td></tr>
 * </table>
 */
record EntryPointer(Extent extent, int segmentBytesMax, AppendEntry fields) {
    private static final int FIXED_BYTES = 36 + 4 + 10;
    private static final int KEEPS_TIMESTAMPS = 1;
    private static final int HAS_TRANSACTIONS = 2;
    private static final int HAS_CONDITIONS = 4;

    ByteBuffer encode() {
        byte[] bits = fields.anySequence().toByteArray();
        List<Long> transactions = fields.transactions();
        List<Long> expectedEnds = fields.expectedEnds();
        int flags = (fields.keepsTimestamps() ? KEEPS_TIMESTAMPS : 0)
                | (transactions.isEmpty() ? 0 : HAS_TRANSACTIONS)
                | (expectedEnds.isEmpty() ? 0 : HAS_CONDITIONS);
        ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES
                        + 2 * Integer.BYTES
                        + (transactions.size() + expectedEnds.size()) * Long.BYTES
                        + bits.length)
                .putLong(extent.segmentBase())
                .putInt(extent.position())
                .putInt(extent.bytes())
                .putLong(extent.baseOffset())
                .putLong(extent.endOffset())
                .putInt(extent.crc())
                .putInt(segmentBytesMax)
                .put((byte) (fields.countsTime() ? 1 : 0))
                .put((byte) flags)
                .putLong(fields.proposedAtMillis());
        putUnlessEmpty(out, transactions);
        putUnlessEmpty(out, expectedEnds);
        return out.put(bits).flip();
    }

    private static void putUnlessEmpty(ByteBuffer out, List<Long> values) {
        if (!values.isEmpty()) {
            out.putInt(values.size());
            values.forEach(out::putLong);
        }
    }

    private static List<Long> listIn(ByteBuffer in, boolean present) {
        List<Long> values = new ArrayList<>();
        for (int left = present ? in.getInt() : 0; left > 0; left--) {
            values.add(in.getLong());
        }
        return values;
    }

    static EntryPointer decode(ByteBuffer pointer) {
        ByteBuffer in = pointer.slice();
        Extent extent = new Extent(in.getLong(), in.getInt(), in.getInt(), in.getLong(), in.getLong(), in.getInt());
        int segmentBytesMax = in.getInt();
        boolean countsTime = in.get() != 0;
        int flags = in.get();
        long proposedAtMillis = in.getLong();
        List<Long> transactions = listIn(in, (flags & HAS_TRANSACTIONS) != 0);
        List<Long> expectedEnds = listIn(in, (flags & HAS_CONDITIONS) != 0);
        return new EntryPointer(
                extent,
                segmentBytesMax,
                new AppendEntry(
                        countsTime,
                        (flags & KEEPS_TIMESTAMPS) != 0,
                        proposedAtMillis,
                        List.of(),
                        BitSet.valueOf(in),
                        transactions,
                        expectedEnds));
    }

    AppendEntry with(List<RecordBatch> batches) {
        return new AppendEntry(
                fields.countsTime(),
                fields.keepsTimestamps(),
                fields.proposedAtMillis(),
                batches,
                fields.anySequence(),
                fields.transactions(),
                fields.expectedEnds());
    }
}
