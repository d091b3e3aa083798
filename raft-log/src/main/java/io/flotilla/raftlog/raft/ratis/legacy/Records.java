package io.flotilla.raftlog.raft.ratis.legacy;

import io.flotilla.raftlog.io.Crc32c;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.ObjIntConsumer;

/**
 * The format of the shared log, version 1; integers are big-endian. A file is a series of writes, each synced before the
 * next. A write fills whole blocks of {@value #BLOCK_BYTES} bytes, so that none touches a block which is durable already.
 *
 * <table>
 * <caption>A write, and each of its records</caption>
 * <tr><th>Bytes</th><th>Field</th></tr>
 * <tr><td>4</td><td>checksum of the next three fields</td></tr>
 * <tr><td>4, 4</td><td>magic "FLSL", version</td></tr>
 * <tr><td>4</td><td>bytes of its records</td></tr>
 * <tr><td colspan="2">each record:</td></tr>
 * <tr><td>4</td><td>checksum of the rest of the record</td></tr>
 * <tr><td>4</td><td>bytes of the entry</td></tr>
 * <tr><td>8</td><td>incarnation: the number in the {@link SharingMark} of the entry's member</td></tr>
 * <tr><td>8, 8</td><td>term and index of the entry</td></tr>
 * <tr><td>8</td><td>term of the entry before it, 0 if the log had none</td></tr>
 * <tr><td>8</td><td>index at which the member's log began</td></tr>
 * <tr><td>n</td><td>the entry, as Ratis encodes it</td></tr>
 * </table>
 *
 * <p>A checksum is the CRC-32C plus the position in the file plus the random salt in the file's name. So neither what an earlier
 * use of the file has left, nor a copy of such bytes within a user's record, is mistaken for a write.
 */
final class Records {
    static final int HEADER_BYTES = 48;

    private static final int BLOCK_BYTES = 4096;
    private static final int WRITE_HEADER_BYTES = 16;
    private static final int MAGIC = 0x464C534C;
    private static final int VERSION = 1;
    private static final int CHECKSUM_BYTES = 4;

    /** The header of a record. */
    record Header(int bytes, long incarnation, long term, long index, long previousTerm, long logStart) {}

    private Records() {}

    /** Returns the bytes of the whole blocks that so many bytes need. */
    private static int padded(int bytes) {
        return (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    /**
     * Visits the records of a file with their positions. A write is valid up to its first incomplete record, because a
     * crash may have torn it. Writes after a damaged one are still valid.
     *
     * @throws IOException if a write is of a later version
     */
    static void scan(ByteBuffer file, int salt, ObjIntConsumer<Header> visitor) throws IOException {
        int at = 0;
        while (at + WRITE_HEADER_BYTES <= file.limit()) {
            ByteBuffer write = file.slice(at + CHECKSUM_BYTES, WRITE_HEADER_BYTES - CHECKSUM_BYTES);
            if (write.getInt() != MAGIC || !isWhole(file, salt, at, WRITE_HEADER_BYTES)) {
                at += BLOCK_BYTES;
                continue;
            }
            int version = write.getInt();
            if (version != VERSION) {
                throw new IOException("the shared Raft log has version " + version + ", this broker reads " + VERSION
                        + "; run a newer broker");
            }
            int from = at + WRITE_HEADER_BYTES;
            int to = (int) Math.min(file.limit(), from + Integer.toUnsignedLong(write.getInt()));
            scanWrite(file, salt, from, to, visitor);
            at = padded(to);
        }
    }

    private static void scanWrite(ByteBuffer file, int salt, int from, int to, ObjIntConsumer<Header> visitor) {
        for (int at = from; at + HEADER_BYTES <= to; ) {
            ByteBuffer fields = file.slice(at + CHECKSUM_BYTES, HEADER_BYTES - CHECKSUM_BYTES);
            int bytes = fields.getInt();
            if (bytes < 0 || bytes > to - at - HEADER_BYTES || !isWhole(file, salt, at, HEADER_BYTES + bytes)) {
                return;
            }
            visitor.accept(
                    new Header(
                            bytes,
                            fields.getLong(),
                            fields.getLong(),
                            fields.getLong(),
                            fields.getLong(),
                            fields.getLong()),
                    at);
            at += HEADER_BYTES + bytes;
        }
    }

    /** @param seed the file's salt plus the position in the file at which the buffer begins */
    static boolean isWhole(ByteBuffer buffer, int seed, int at, int bytes) {
        return buffer.getInt(at) == Crc32c.of(buffer, at + CHECKSUM_BYTES, bytes - CHECKSUM_BYTES) + seed + at;
    }
}
