package io.flotilla.raftlog.raft.ratis.wal;

import io.flotilla.raftlog.io.Crc32c;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The records of one round. A round is its summary, a copy of the previous round's summary, the payloads of its entries
 * in order, and zeros up to a whole block. Every summary is therefore stored in two different blocks, and no write
 * touches a block that is already durable.
 *
 * <table>
 * <caption>Summary, version 2 of the write-ahead log; integers big-endian</caption>
 * <tr><th>Bytes</th><th>Field</th></tr>
 * <tr><td>4</td><td>CRC-32C of the rest, plus the log's random salt, so that no user's bytes pass for a summary</td></tr>
 * <tr><td>4</td><td>magic, "FLWR"</td></tr>
 * <tr><td>4</td><td>bytes of this summary</td></tr>
 * <tr><td>8, 8</td><td>position of this round, and of the previous one or -1; see {@link WalFiles}</td></tr>
 * <tr><td>4</td><td>bytes of the copy that follows; 0 if there is none</td></tr>
 * <tr><td>the rest</td><td>the {@link WalRecord}s</td></tr>
 * </table>
 *
 * @param previous skips the rounds whose write has failed
 * @param stored the summary as it is stored
 */
record Summary(long position, long previous, int copyBytes, List<WalRecord> records, ByteBuffer stored) {
    static final int HEADER_BYTES = 32;

    private static final int MAGIC = 0x464C5752;
    private static final int CRC_BYTES = 4;

    static Summary of(long position, long previous, int copyBytes, List<WalRecord> records, int salt)
            throws IOException {
        int bytesMax = HEADER_BYTES;
        for (WalRecord record : records) {
            bytesMax += record.bytesMax();
        }
        byte[] bytes = new byte[bytesMax];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, HEADER_BYTES, bytesMax - HEADER_BYTES);
        for (WalRecord record : records) {
            record.writeTo(out);
        }
        int size = HEADER_BYTES + out.getTotalBytesWritten();
        ByteBuffer stored = ByteBuffer.wrap(bytes, 0, size).slice();
        stored.putInt(0).putInt(MAGIC).putInt(size);
        stored.putLong(position).putLong(previous).putInt(copyBytes).rewind();
        stored.putInt(0, Crc32c.of(stored, CRC_BYTES, size - CRC_BYTES) + salt);
        return new Summary(position, previous, copyBytes, records, stored);
    }

    /** Returns the summary at an index of a file's content, or null if there is no intact one. */
    static @Nullable Summary at(ByteBuffer content, int at, int salt) throws IOException {
        if (content.limit() - at < HEADER_BYTES || content.getInt(at + CRC_BYTES) != MAGIC) {
            return null;
        }
        int size = content.getInt(at + 2 * Integer.BYTES);
        if (size < HEADER_BYTES
                || size > content.limit() - at
                || content.getInt(at) != Crc32c.of(content, at + CRC_BYTES, size - CRC_BYTES) + salt) {
            return null;
        }
        byte[] bytes = new byte[size];
        content.get(at, bytes);
        CodedInputStream in = CodedInputStream.newInstance(bytes, HEADER_BYTES, size - HEADER_BYTES);
        List<WalRecord> records = new ArrayList<>();
        while (!in.isAtEnd()) {
            records.add(WalRecord.readFrom(in));
        }
        ByteBuffer header = ByteBuffer.wrap(bytes).position(3 * Integer.BYTES);
        return new Summary(header.getLong(), header.getLong(), header.getInt(), records, ByteBuffer.wrap(bytes));
    }

    int bytes() {
        return stored.limit();
    }

    /** Returns the position of the first payload. */
    long payloadPosition() {
        return position + bytes() + copyBytes;
    }

    /** Returns the position after the round's last block. */
    long end() {
        long end = payloadPosition();
        for (WalRecord record : records) {
            end += record.bytes();
        }
        return position + WalFile.padded(Math.toIntExact(end - position));
    }
}
