package io.flotilla.raftlog.partition.entry;

import io.flotilla.raftlog.io.Crc32c;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The Raft entry that removes the oldest records from a partition's log, at a user's request or for retention. It is
 * replicated so that all replicas start at the same record.
 *
 * <table>
 * <caption>Body, after the {@link EntryHeader}; integers big-endian</caption>
 * <tr><th>At</th><th>Bytes</th><th>Field</th></tr>
 * <tr><td>48</td><td>8</td><td>offset of the first record to keep</td></tr>
 * <tr><td>56</td><td>4</td><td>CRC-32C of these 8 bytes</td></tr>
 * </table>
 *
 * <p>Its result is the new log start offset.
 *
 * @param proposedAtMillis the proposer's cluster time, in milliseconds since the epoch
 * @param offset the first record to keep, 0 or more
 */
public record AdvanceLogStart(long proposedAtMillis, long offset) implements PartitionEntry {
    private static final int BODY_BYTES = Long.BYTES + Integer.BYTES;

    public AdvanceLogStart {
        if (offset < 0) {
            throw new IllegalArgumentException("log start offset " + offset + " is negative");
        }
    }

    ByteBuffer fields() {
        return ByteBuffer.allocate(Long.BYTES).putLong(0, offset);
    }

    /** Reads the body, which starts at the buffer's position. */
    static AdvanceLogStart decode(EntryHeader header, ByteBuffer body) throws IOException {
        if (header.bodyBytes() != BODY_BYTES || header.batchCount() != 0) {
            throw new IOException("entry that advances the log start has " + header.bodyBytes() + " bytes and "
                    + header.batchCount() + " batches, expected " + BODY_BYTES + " and 0");
        }
        long offset = body.getLong();
        int crc = body.getInt();
        if (crc != crcOf(offset) || offset < 0) {
            throw new IOException("entry that advances the log start to " + offset + " has CRC-32C "
                    + Integer.toHexString(crc) + ", its bytes have " + Integer.toHexString(crcOf(offset)));
        }
        return new AdvanceLogStart(header.proposedAtMillis(), offset);
    }

    private static int crcOf(long offset) {
        return Crc32c.beforePosition(ByteBuffer.allocate(Long.BYTES).putLong(offset));
    }

    @Override
    public <R> R match(Cases<R> cases) throws IOException {
        return cases.advanceLogStart(this);
    }
}
