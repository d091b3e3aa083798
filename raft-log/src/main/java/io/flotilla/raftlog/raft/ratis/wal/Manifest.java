package io.flotilla.raftlog.raft.ratis.wal;

import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/**
 * The durable state of all members as of one round.
 *
 * <table>
 * <caption>Manifest, version 2 of the write-ahead log; integers big-endian</caption>
 * <tr><th>Bytes</th><th>Field</th></tr>
 * <tr><td>4</td><td>CRC-32C of the next three fields and the body</td></tr>
 * <tr><td>4, 4</td><td>magic, "FLWM"; version, 2</td></tr>
 * <tr><td>4</td><td>bytes of the body</td></tr>
 * <tr><td>n</td><td>the components in order, in the encodings of Protocol Buffers; a list starts with its length</td></tr>
 * </table>
 *
 * @param sequence grows with each manifest
 * @param salt see {@link Summary}
 * @param firstFile the number of the first file that is not spare
 * @param lastRound the position of the last round that it includes, -1 for none
 * @param end the position after that round
 * @param lastMember the highest number that a member has had
 */
record Manifest(
        long sequence,
        int salt,
        long firstFile,
        long lastRound,
        long end,
        int lastMember,
        List<MemberState.Saved> members) {
    private static final int MAGIC = 0x464C574D;
    private static final int VERSION = 2;
    private static final int HEADER_BYTES = 16;
    private static final int CRC_BYTES = 4;

    static Manifest empty(int salt) {
        return new Manifest(0, salt, 0, -1, 0, 0, List.of());
    }

    ByteBuffer encode() throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(body);
        out.writeInt64NoTag(sequence);
        out.writeFixed32NoTag(salt);
        out.writeInt64NoTag(firstFile);
        out.writeSInt64NoTag(lastRound);
        out.writeInt64NoTag(end);
        out.writeInt32NoTag(lastMember);
        out.writeInt32NoTag(members.size());
        for (MemberState.Saved member : members) {
            write(out, member);
        }
        out.flush();
        ByteBuffer file = ByteBuffer.allocate(HEADER_BYTES + body.size());
        file.putInt(0).putInt(MAGIC).putInt(VERSION).putInt(body.size());
        file.put(body.toByteArray()).flip();
        return file.putInt(0, Crc32c.of(file, CRC_BYTES, file.limit() - CRC_BYTES));
    }

    private static void write(CodedOutputStream out, MemberState.Saved member) throws IOException {
        out.writeInt32NoTag(member.number());
        member.hardState().writeTo(out);
        out.writeBoolNoTag(member.damaged());
        out.writeSInt64NoTag(member.committed());
        out.writeSInt64NoTag(member.checkpointed());
        write(out, member.previous());
        out.writeInt32NoTag(member.termEnds().size());
        for (LogPosition last : member.termEnds()) {
            write(out, last);
        }
    }

    private static void write(CodedOutputStream out, LogPosition position) throws IOException {
        out.writeInt64NoTag(position.term());
        out.writeSInt64NoTag(position.index());
    }

    /**
     * Decodes the start of a file; empty if it is damaged.
     *
     * @throws IOException if a later release wrote it
     */
    static Optional<Manifest> decode(ByteBuffer file) throws IOException {
        int bodyBytes = file.limit() < HEADER_BYTES ? -1 : file.getInt(HEADER_BYTES - Integer.BYTES);
        if (bodyBytes < 0
                || bodyBytes > file.limit() - HEADER_BYTES
                || file.getInt(CRC_BYTES) != MAGIC
                || file.getInt(0) != Crc32c.of(file, CRC_BYTES, HEADER_BYTES - CRC_BYTES + bodyBytes)) {
            return Optional.empty();
        }
        int version = file.getInt(2 * Integer.BYTES);
        if (version != VERSION) {
            throw new IOException("the write-ahead log has version " + version + ", but this broker reads version "
                    + VERSION + "; run a newer broker");
        }
        CodedInputStream in = CodedInputStream.newInstance(file.slice(HEADER_BYTES, bodyBytes));
        return Optional.of(new Manifest(
                in.readInt64(),
                in.readFixed32(),
                in.readInt64(),
                in.readSInt64(),
                in.readInt64(),
                in.readInt32(),
                readMembers(in)));
    }

    private static List<MemberState.Saved> readMembers(CodedInputStream in) throws IOException {
        List<MemberState.Saved> members = new ArrayList<>();
        for (int left = in.readInt32(); left > 0; left--) {
            members.add(new MemberState.Saved(
                    in.readInt32(),
                    HardState.readFrom(in),
                    in.readBool(),
                    in.readSInt64(),
                    in.readSInt64(),
                    readPosition(in),
                    readPositions(in)));
        }
        return members;
    }

    private static List<LogPosition> readPositions(CodedInputStream in) throws IOException {
        List<LogPosition> positions = new ArrayList<>();
        for (int left = in.readInt32(); left > 0; left--) {
            positions.add(readPosition(in));
        }
        return positions;
    }

    private static LogPosition readPosition(CodedInputStream in) throws IOException {
        return new LogPosition(in.readInt64(), in.readSInt64());
    }
}
