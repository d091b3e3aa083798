package io.flotilla.raftlog.partition.entry;

import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.rules.BatchInfo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The Raft entry that appends batches to a partition's log. It is the payload of one log entry, not Raft's
 * AppendEntries request.
 *
 * <table>
 * <caption>Body, after the {@link EntryHeader} that counts the batches, 1 or more; integers big-endian</caption>
 * <tr><th>At</th><th>Bytes</th><th>Field</th></tr>
 * <tr><td>48</td><td></td>
 *     <td>for each batch its size in bytes (4) and the batch, a RecordBatch v2 with its own CRC; in version 3
 *     the highest bit of the size is set if an unknown producer may begin with the batch at any sequence number; a
 *           transactional batch or marker has the number of its transaction in place of its base offset; in version 4
 *     the second highest bit of the size is set if the batch has the end offset that it expects there</td></tr>
 * </table>
 *
 * @param countsTime whether time tracking is enabled from this entry on
 * @param keepsTimestamps whether producers' states retain the timestamps of these batches, as from version 3 on
 * @param proposedAtMillis the proposer's cluster time, in milliseconds since the epoch
 * @param batches views of the entry's bytes
 * @param anySequence the indexes of the batches with which an unknown producer may begin at any sequence number
 * @param transactions for each batch the number of its transaction, or 0; empty if no batch is transactional
 * @param expectedEnds for each batch the end offset that it expects, or {@link BatchInfo#ANY_END}; empty if none is conditional
 */
public record AppendEntry(
        boolean countsTime,
        boolean keepsTimestamps,
        long proposedAtMillis,
        List<RecordBatch> batches,
        BitSet anySequence,
        List<Long> transactions,
        List<Long> expectedEnds)
        implements PartitionEntry {
    static final int ANY_SEQUENCE_BIT = Integer.MIN_VALUE;
    static final int CONDITIONAL_BIT = 1 << 30;
    /** Returns views of the batches in the body, which starts at the buffer's position. */
    static AppendEntry decode(EntryHeader header, ByteBuffer body, boolean checksCrcs) throws IOException {
        boolean hasBits = header.version() >= EntryHeader.ANY_SEQUENCE;
        BitSet anySequence = new BitSet(0);
        boolean hasConditions = header.version() >= EntryHeader.CONDITIONAL;
        List<Long> expectedEnds = new ArrayList<>(0);
        boolean transactional = false;
        List<RecordBatch> batches = new ArrayList<>();
        try {
            while (body.hasRemaining()) {
                int size = body.remaining() < Integer.BYTES ? 0 : body.getInt();
                if (hasBits && (size & ANY_SEQUENCE_BIT) != 0) {
                    anySequence.set(batches.size());
                    size &= ~ANY_SEQUENCE_BIT;
                }
                boolean conditional = hasConditions && (size & CONDITIONAL_BIT) != 0;
                size = conditional ? size & ~CONDITIONAL_BIT : size;
                if (size < RecordBatch.HEADER_BYTES || size > body.remaining()) {
                    throw new IOException("entry has a batch of " + size + " bytes in the last " + body.remaining());
                }
                RecordBatch batch = RecordBatch.at(body.slice(body.position(), size), 0);
                if (batch.sizeInBytes() != size || batch.lastOffsetDelta() < 0) {
                    throw new IOException("entry has a batch of " + size + " bytes whose own header says "
                            + batch.sizeInBytes() + " and last offset delta " + batch.lastOffsetDelta());
                }
                if (checksCrcs) {
                    batch.checkCrc();
                }
                batches.add(batch);
                if (hasConditions) {
                    expectedEnds.add(conditional ? batch.baseOffset() : BatchInfo.ANY_END);
                }
                transactional |= batch.isTransactional();
                body.position(body.position() + size);
            }
        } catch (Refused corrupt) {
            throw new IOException(
                    "batch " + batches.size() + " of the entry is corrupt: " + corrupt.getMessage(), corrupt);
        }
        if (batches.size() != header.batchCount()) {
            throw new IOException("entry has " + batches.size() + " batches, expected " + header.batchCount());
        }
        return new AppendEntry(
                header.version() >= EntryHeader.COUNTING_TIME,
                hasBits,
                header.proposedAtMillis(),
                batches,
                anySequence,
                transactional ? batches.stream().map(AppendEntry::transactionIn).toList() : List.of(),
                expectedEnds);
    }

    /** Returns the transaction of a batch as an entry carries it, or 0. */
    public static long transactionIn(RecordBatch batch) {
        return batch.isTransactional() ? batch.baseOffset() : 0;
    }

    /** Returns the transaction of the batch with this index, or 0. */
    public long transactionAt(int index) {
        return transactions.isEmpty() ? 0 : transactions.get(index);
    }

    /** Returns the end offset that the batch with this index expects, or {@link BatchInfo#ANY_END}. */
    public long expectedEndAt(int index) {
        return expectedEnds.isEmpty() ? BatchInfo.ANY_END : expectedEnds.get(index);
    }

    @Override
    public <R> R match(Cases<R> cases) throws IOException {
        return cases.append(this);
    }
}
