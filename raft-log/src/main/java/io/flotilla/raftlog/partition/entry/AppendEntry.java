package io.flotilla.raftlog.partition.entry;

import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The Raft entry that appends batches to a partition's log. It is the payload of one log entry, not Raft's
 * AppendEntries request.
 *
 * <table>
 * <caption>Body, after the {@link EntryHeader} that counts the batches, 1 or more; integers big-endian</caption>
 * <tr><th>At</th><th>Bytes</th><th>Field</th></tr>
 * <tr><td>48</td><td></td>
 *     <td>for each batch its size in bytes (4) and the batch, a RecordBatch v2 with its own CRC</td></tr>
 * </table>
 *
 * @param countsTime whether time tracking is enabled from this entry on
 * @param proposedAtMillis the proposer's cluster time, in milliseconds since the epoch
 * @param batches views of the entry's bytes
 */
public record AppendEntry(boolean countsTime, long proposedAtMillis, List<RecordBatch> batches)
        implements PartitionEntry {
    /** Returns views of the batches in the body, which starts at the buffer's position. */
    static AppendEntry decode(EntryHeader header, ByteBuffer body) throws IOException {
        return new AppendEntry(
                header.version() >= EntryHeader.COUNTING_TIME,
                header.proposedAtMillis(),
                batchesOf(body, header.batchCount()));
    }

    private static List<RecordBatch> batchesOf(ByteBuffer body, int count) throws IOException {
        List<RecordBatch> batches = new ArrayList<>();
        try {
            while (body.hasRemaining()) {
                int size = body.remaining() < Integer.BYTES ? -1 : body.getInt();
                if (size < RecordBatch.HEADER_BYTES || size > body.remaining()) {
                    throw new IOException("entry has a batch of " + size + " bytes in the last " + body.remaining());
                }
                RecordBatch batch = RecordBatch.at(body.slice(body.position(), size), 0);
                if (batch.sizeInBytes() != size || batch.lastOffsetDelta() < 0) {
                    throw new IOException("entry has a batch of " + size + " bytes whose own header tells "
                            + batch.sizeInBytes() + " and last offset delta " + batch.lastOffsetDelta());
                }
                batch.checkCrc();
                batches.add(batch);
                body.position(body.position() + size);
            }
        } catch (Refused corrupt) {
            throw new IOException(
                    "batch " + batches.size() + " of the entry is corrupt: " + corrupt.getMessage(), corrupt);
        }
        if (batches.size() != count) {
            throw new IOException("entry has " + batches.size() + " batches, expected " + count);
        }
        return batches;
    }

    @Override
    public <R> R match(Cases<R> cases) throws IOException {
        return cases.append(this);
    }
}
